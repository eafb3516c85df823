package dev.muster.faults;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.muster.api.Annotations;
import dev.muster.api.Config;
import dev.muster.api.ConfigSpec;
import dev.muster.api.CreateConfigRequest;
import dev.muster.api.Filter;
import dev.muster.api.GetConfigRequest;
import dev.muster.api.ListConfigsRequest;
import dev.muster.api.ListNodesRequest;
import dev.muster.api.Node;
import dev.muster.api.RemoveConfigRequest;
import dev.muster.api.UpdateConfigRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.rpc.Call;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A real manager, reached through its socket. A config's value is a label, so that it can be changed. */
final class ManagerSocket implements ConfigStore {
    private static final String VALUE = "value";
    private static final Pattern CODE = Pattern.compile("\"code\":\"([a-z_]+)\"");

    private final ControlHttp http;

    ManagerSocket(ControlHttp http) {
        this.http = http;
    }

    @Override
    public Answer create(String name, String value) {
        var spec = spec(name, value).setData(ByteString.copyFromUtf8("of " + name));
        return call(
                ControlCalls.createConfig(),
                CreateConfigRequest.newBuilder().setSpec(spec).build(),
                answer -> new Answer.Written(stored(answer.getConfig())));
    }

    @Override
    public Answer read(String name) {
        return call(
                ControlCalls.getConfig(),
                GetConfigRequest.newBuilder().setId(name).build(),
                answer -> new Answer.Found(stored(answer.getConfig())));
    }

    @Override
    public Answer update(String name, long version, String value) {
        return call(
                ControlCalls.updateConfig(),
                UpdateConfigRequest.newBuilder()
                        .setId(name)
                        .setVersion(version)
                        .setSpec(spec(name, value))
                        .build(),
                answer -> new Answer.Written(stored(answer.getConfig())));
    }

    @Override
    public Answer remove(String name) {
        return call(
                ControlCalls.removeConfig(),
                RemoveConfigRequest.newBuilder().setId(name).build(),
                _ -> new Answer.Removed());
    }

    @Override
    public List<StoredConfig> list(String prefix) throws IOException {
        var request = ListConfigsRequest.newBuilder()
                .addFilters(Filter.newBuilder().setKey("name").addValues(prefix))
                .build();
        return message(ControlCalls.listConfigs(), request).getConfigsList().stream()
                .map(ManagerSocket::stored)
                .toList();
    }

    /** The cluster's nodes. */
    List<Node> nodes() throws IOException {
        return message(ControlCalls.listNodes(), ListNodesRequest.getDefaultInstance())
                .getNodesList();
    }

    private <Q extends MessageLite, R extends MessageLite> R message(Call<Q, R> call, Q request) throws IOException {
        var reply = http.call(call, request.toByteArray());
        if (reply.status() != 200) {
            throw new IOException(
                    call.name() + ": " + reply.status() + " " + reply.body().toStringUtf8());
        }
        return call.responses().parseFrom(reply.body());
    }

    private static ConfigSpec.Builder spec(String name, String value) {
        return ConfigSpec.newBuilder()
                .setAnnotations(Annotations.newBuilder().setName(name).putLabels(VALUE, value));
    }

    private static StoredConfig stored(Config config) {
        var annotations = config.getSpec().getAnnotations();
        return new StoredConfig(
                annotations.getName(),
                config.getId(),
                config.getMeta().getVersion(),
                annotations.getLabelsOrDefault(VALUE, ""));
    }

    private <Q extends MessageLite, R extends MessageLite> Answer call(
            Call<Q, R> call, Q request, Function<R, Answer> reading) {
        try {
            var reply = http.call(call, request.toByteArray());
            return reply.status() == 200
                    ? reading.apply(call.responses().parseFrom(reply.body()))
                    : error(reply.body().toStringUtf8());
        } catch (ControlHttp.NotSentException e) {
            return new Answer.Failed("not sent: " + e.getMessage());
        } catch (IOException e) {
            return new Answer.Unknown(e.toString());
        }
    }

    /** What an error means. One that the API does not promise to mean "nothing happened" leaves the outcome open. */
    static Answer error(String json) {
        Matcher code = CODE.matcher(json);
        return switch (code.find() ? code.group(1) : "") {
            case "already_exists" -> new Answer.Exists();
            case "not_found" -> new Answer.Missing();
            case "aborted" -> new Answer.OutOfSequence();
            case "unknown" ->
                json.contains("update out of sequence") ? new Answer.OutOfSequence() : new Answer.Unknown(json);
            case "unavailable",
                    "failed_precondition",
                    "invalid_argument",
                    "permission_denied",
                    "unauthenticated",
                    "unimplemented",
                    "resource_exhausted" -> new Answer.Failed(json);
            default -> new Answer.Unknown(json);
        };
    }
}
