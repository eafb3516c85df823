package dev.muster.cli.value;

import dev.muster.api.DeviceRequest;
import dev.muster.api.container.DeviceRequests;
import dev.muster.api.text.SyntaxFailure;
import java.util.List;

/** The value of {@code --gpus}, as in Docker: {@code all}, a count, or fields such as {@code "device=0,1",driver=nvidia}. */
public final class GpuOption {
    private GpuOption() {}

    public static DeviceRequest parse(String text) {
        var request = DeviceRequest.newBuilder();
        String capabilities = "gpu";
        for (var field : Csv.fields(text)) {
            switch (field.valued() ? field.key() : "") {
                case "" -> request.setCount(count(field.key()));
                case "count" -> request.setCount(count(field.value()));
                case "driver" -> request.setDriver(field.value());
                case "device" -> request.addAllDeviceIds(List.of(field.value().split(",", -1)));
                case "capabilities" -> capabilities = field.value() + ",gpu";
                default ->
                    throw new SyntaxFailure(
                            "unsupported key " + field.key() + ": expected count, device, driver or capabilities");
            }
        }
        if (request.getCount() == 0 && request.getDeviceIdsCount() == 0) {
            request.setCount(1);
        }
        DeviceRequests.problem(request.addCapabilities(capabilities).build()).ifPresent(problem -> {
            throw new SyntaxFailure(problem);
        });
        return request.build();
    }

    private static long count(String text) {
        if (!text.matches("all|[1-9][0-9]{0,8}")) {
            throw new SyntaxFailure("expected all, a count of at least 1, or '\"device=0,1\"' with both quotes");
        }
        return text.equals("all") ? DeviceRequests.ALL : Long.parseLong(text);
    }
}
