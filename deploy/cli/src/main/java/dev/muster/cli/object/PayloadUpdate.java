package dev.muster.cli.object;

import com.google.protobuf.ByteString;
import dev.muster.api.Annotations;
import dev.muster.api.Config;
import dev.muster.api.ControlCalls;
import dev.muster.api.GetConfigRequest;
import dev.muster.api.GetSecretRequest;
import dev.muster.api.Secret;
import dev.muster.api.UpdateConfigRequest;
import dev.muster.api.UpdateSecretRequest;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.ReadModifyWrite;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.progress.StackProgress;
import dev.muster.cli.value.Pairs;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code secret update} and {@code config update}: change the labels or the content. Services that use the object get
 * the new content.
 */
final class PayloadUpdate {

    private PayloadUpdate() {}

    /**
     * The result of an update.
     *
     * @param services the names of the services that get the new content, by id
     */
    private record Outcome(boolean changed, Map<String, String> services) {}

    static Flags flags() {
        return new Flags()
                .bool("detach", 'd', "Return immediately: do not wait until the services have the new content")
                .list("label-add", "Add or update labels: KEY=VALUE")
                .list("label-rm", "Remove labels")
                .quiet("Show no progress");
    }

    static int secret(Invocation invocation) {
        ByteString data = data(invocation);
        return finish(invocation, "secret", ReadModifyWrite.make(() -> secret(invocation, data)));
    }

    private static Outcome secret(Invocation invocation, ByteString data) {
        String name = invocation.arguments().first();
        var asked = GetSecretRequest.newBuilder().setId(name).build();
        Secret before =
                invocation.daemon().call(ControlCalls.getSecret(), asked).getSecret();
        var request = UpdateSecretRequest.newBuilder()
                .setId(before.getId())
                .setVersion(before.getMeta().getVersion())
                .setReplace(true);
        request.getSpecBuilder()
                .setData(data)
                .setAnnotations(relabelled(invocation, before.getSpec().getAnnotations()));
        var response = invocation.daemon().call(ControlCalls.updateSecret(), request.build());
        return new Outcome(!response.getSecret().getMeta().equals(before.getMeta()), response.getServicesMap());
    }

    static int config(Invocation invocation) {
        ByteString data = data(invocation);
        return finish(invocation, "config", ReadModifyWrite.make(() -> config(invocation, data)));
    }

    private static Outcome config(Invocation invocation, ByteString data) {
        String name = invocation.arguments().first();
        var asked = GetConfigRequest.newBuilder().setId(name).build();
        Config before =
                invocation.daemon().call(ControlCalls.getConfig(), asked).getConfig();
        var request = UpdateConfigRequest.newBuilder()
                .setId(before.getId())
                .setVersion(before.getMeta().getVersion())
                .setReplace(true);
        request.getSpecBuilder()
                .setData(data)
                .setAnnotations(relabelled(invocation, before.getSpec().getAnnotations()));
        var response = invocation.daemon().call(ControlCalls.updateConfig(), request.build());
        return new Outcome(!response.getConfig().getMeta().equals(before.getMeta()), response.getServicesMap());
    }

    /** The new content; empty if only labels change. */
    private static ByteString data(Invocation invocation) {
        var arguments = invocation.arguments();
        if (arguments.rest().size() > 1) {
            return Payload.read(arguments.rest().get(1), invocation.console());
        }
        if (!arguments.has("label-add") && !arguments.has("label-rm")) {
            throw invocation.failure("nothing to change: name a file, or - for standard input");
        }
        return ByteString.EMPTY;
    }

    private static Annotations relabelled(Invocation invocation, Annotations before) {
        var annotations = before.toBuilder();
        invocation.arguments().list("label-rm").forEach(annotations::removeLabels);
        return annotations
                .putAllLabels(Pairs.map(invocation.arguments().list("label-add")))
                .build();
    }

    private static int finish(Invocation invocation, String kind, Outcome outcome) {
        String object = kind + " " + invocation.arguments().first();
        invocation.print((outcome.changed() ? "Updating " : "Unchanged ") + object);
        Map<String, String> waitedFor = new TreeMap<>(outcome.services());
        waitedFor.values().stream().sorted().forEach(name -> invocation.print("Updating service " + name));
        if (!invocation.is("detach")) {
            StackProgress.shownBy(invocation, invocation.is("quiet"), "muster service ls")
                    .await(waitedFor);
        }
        return 0;
    }
}
