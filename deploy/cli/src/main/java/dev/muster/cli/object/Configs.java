package dev.muster.cli.object;

import com.google.protobuf.ByteString;
import dev.muster.api.Annotations;
import dev.muster.api.Config;
import dev.muster.api.ConfigSpec;
import dev.muster.api.CreateConfigRequest;
import dev.muster.api.Driver;
import dev.muster.api.GetConfigRequest;
import dev.muster.api.ListConfigsRequest;
import dev.muster.api.PayloadUsers;
import dev.muster.api.RemoveConfigRequest;
import dev.muster.api.UpdateConfigRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.cli.command.Acceptance;
import dev.muster.cli.command.ConsequenceLines;
import dev.muster.cli.command.Invocation;
import java.util.List;
import java.util.Optional;

/** The calls for configs. */
final class Configs implements PayloadKind {

    @Override
    public String word() {
        return "config";
    }

    @Override
    public String create(Invocation invocation, Annotations annotations, Optional<Driver> templating) {
        var spec = ConfigSpec.newBuilder().setAnnotations(annotations);
        templating.ifPresent(spec::setTemplating);
        spec.setData(Payload.read(invocation.operands().get(1), invocation.console()));
        var request = CreateConfigRequest.newBuilder().setSpec(spec).build();
        return invocation.call(ControlCalls.createConfig(), request).getConfig().getId();
    }

    @Override
    public List<Item> list(Invocation invocation) {
        var request =
                ListConfigsRequest.newBuilder().setEarlier(invocation.is("all")).addAllFilters(invocation.filters());
        var found = invocation.call(ControlCalls.listConfigs(), request.build());
        return found.getConfigsList().stream()
                .map(config -> item(config, found.getUsersOrDefault(config.getId(), PayloadUsers.getDefaultInstance())))
                .toList();
    }

    @Override
    public Item get(Invocation invocation, String name) {
        var request = GetConfigRequest.newBuilder().setId(name).build();
        var found = invocation.call(ControlCalls.getConfig(), request);
        return item(found.getConfig(), found.getUsers());
    }

    private static Item item(Config config, PayloadUsers users) {
        var spec = config.getSpec();
        return new Item(
                config.getId(),
                config.getMeta(),
                spec.getAnnotations(),
                config.getPayloadVersion(),
                "",
                spec.getData(),
                users);
    }

    @Override
    public Updated update(Invocation invocation, Item before, Annotations annotations, ByteString data) {
        var request = UpdateConfigRequest.newBuilder()
                .setId(before.id())
                .setVersion(before.meta().getVersion())
                .setReplace(true)
                .setShowsConsequences(true)
                .addAllAccepted(Acceptance.names(invocation))
                .setSpec(ConfigSpec.newBuilder().setData(data).setAnnotations(annotations));
        var response = invocation.call(ControlCalls.updateConfig(), request.build());
        ConsequenceLines.warn(invocation, response.getConsequencesList());
        Acceptance.noteUnused(invocation, response.getConsequencesList());
        response.getWarningsList().forEach(invocation::warn);
        return new Updated(response.getConfig().getMeta(), response.getServicesMap());
    }

    @Override
    public void remove(Invocation invocation, String name) {
        var request = RemoveConfigRequest.newBuilder().setId(name).build();
        invocation.call(ControlCalls.removeConfig(), request);
    }
}
