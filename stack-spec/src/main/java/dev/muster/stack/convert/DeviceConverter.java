package dev.muster.stack.convert;

import dev.muster.api.DeviceRequest;
import dev.muster.api.TaskSpec;
import dev.muster.api.container.DeviceRequests;
import dev.muster.stack.document.Position;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import java.util.stream.Stream;

/** Converts a service's {@code gpus} and {@code deploy.resources.reservations.devices}, which mean the same. */
record DeviceConverter(String service, Problems problems) {

    void put(Value.Mapping definition, TaskSpec.Builder task) {
        definition
                .scalar("gpus")
                .ifPresent(count -> add(Value.Mapping.empty(count.at()).with("count", count), task));
        var reservations = definition.part("deploy").part("resources").part("reservations");
        Stream.concat(definition.items("gpus").stream(), reservations.items("devices").stream())
                .forEach(item -> add((Value.Mapping) item, task));
    }

    private void add(Value.Mapping written, TaskSpec.Builder task) {
        var request = DeviceRequest.newBuilder()
                .setDriver(written.text("driver"))
                .addAllDeviceIds(ServiceConverter.texts(written, "device_ids"))
                .addAllCapabilities(ServiceConverter.texts(written, "capabilities"));
        String count = written.text("count");
        if (count.matches("-1|0*[1-9][0-9]{0,8}")) {
            request.setCount(Long.parseLong(count));
        } else if (count.equalsIgnoreCase("all") || (count.isEmpty() && request.getDeviceIdsCount() == 0)) {
            request.setCount(DeviceRequests.ALL);
        } else if (!count.isEmpty()) {
            refuse(written.keyAt("count"), "invalid count of devices " + count + ": expected all, or at least 1");
            return;
        }
        if (!written.part("options").fields().isEmpty()
                || !written.items("options").isEmpty()) {
            refuse(written.keyAt("options"), "options of a device driver are not supported: remove them");
        }
        DeviceRequests.problem(request.build())
                .ifPresentOrElse(
                        problem -> refuse(written.at(), problem), () -> DeviceRequests.add(request.build(), task));
    }

    private void refuse(Position at, String message) {
        problems.add(at, "service " + service + ": " + message);
    }
}
