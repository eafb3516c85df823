package dev.muster.manager.dashboard;

import dev.muster.api.Annotations;
import dev.muster.api.CreateNetworkRequest;
import dev.muster.api.GetNetworkRequest;
import dev.muster.api.Ipam;
import dev.muster.api.IpamConfig;
import dev.muster.api.ListVolumesRequest;
import dev.muster.api.Names;
import dev.muster.api.NetworkSpec;
import dev.muster.api.NodeVolume;
import dev.muster.api.RemoveNetworkRequest;
import dev.muster.api.RemoveVolumeRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.Outcome.Html;
import dev.muster.manager.dashboard.page.JtevolumeRemoveGenerated;
import dev.muster.manager.dashboard.page.JtevolumeSizeGenerated;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.volume.VolumeSize;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import java.util.Map;

/** Actions on networks and volumes. One request. */
record ObjectActions(Calls calls) {

    static void addTo(Actions actions) {
        actions.of(ObjectActions::new, "volume")
                .add(
                        "create-network",
                        ControlCalls.createNetwork().rule().objectIn(Rule.Place.BODY, "name"),
                        ObjectActions::createNetwork)
                .add(
                        "remove-network",
                        ControlCalls.removeNetwork().rule().objectIn(Rule.Place.BODY, "id"),
                        ObjectActions::removeNetwork)
                .add(
                        "volume-size",
                        Rule.of(UserRole.OPERATOR, "VolumeSize", ObjectType.VOLUME),
                        ObjectActions::volumeSize)
                .add("check-volume", ControlCalls.removeVolume().rule(), ObjectActions::checkVolume)
                .add("remove-volume", ControlCalls.removeVolume().rule(), ObjectActions::removeVolume);
    }

    private Done createNetwork(Form form) {
        var spec = NetworkSpec.newBuilder()
                .setAnnotations(
                        Annotations.newBuilder().setName(form.text("name").strip()))
                .setInternal(form.has("internal"))
                .setAttachable(form.has("attachable"));
        String subnet = form.text("subnet").strip();
        if (!subnet.isEmpty()) {
            spec.setIpam(Ipam.newBuilder().addConfigs(IpamConfig.newBuilder().setSubnet(subnet)));
        }
        var answer = calls.call(
                ControlCalls.createNetwork(),
                CreateNetworkRequest.newBuilder().setSpec(spec).build());
        String name = Names.of(answer.getNetwork());
        return new Done("The network " + name + " is created.").withWarnings(answer.getWarningsList());
    }

    String networkName(String id) {
        var request = GetNetworkRequest.newBuilder().setId(id);
        return Names.of(calls.call(ControlCalls.getNetwork(), request.build()).getNetwork());
    }

    private Done removeNetwork(Form form) {
        String name = networkName(form.text("id"));
        form.requireConfirmation(name);
        calls.call(
                ControlCalls.removeNetwork(),
                RemoveNetworkRequest.newBuilder().setId(form.text("id")).build());
        return new Done("The network " + name + " is removed.").thenGoTo("/networks");
    }

    private Html volumeSize(Form form) {
        var request = ListVolumesRequest.newBuilder()
                .setNode(form.text("node"))
                .addNames(form.text("volume"))
                .setSizes(true);
        var found = calls.call(ControlCalls.listVolumes(), request.build()).getVolumesList();
        VolumeSize size = VolumeSize.of(form.text("volume"), form.text("host"), found);
        return Html.of(out -> JtevolumeSizeGenerated.render(out, null, size));
    }

    /** Asks for the volume's name only if the node says that nothing uses it. */
    private Html checkVolume(Form form) {
        String name = form.text("volume");
        String node = form.text("node");
        String host = Nodes.name(new NodeActions(calls).node(node));
        var request = ListVolumesRequest.newBuilder().setNode(node).addNames(name);
        var found = calls.call(ControlCalls.listVolumes(), request.build()).getVolumesList();
        String obstacle = VolumeSize.obstacle(name, host, found);
        String needed = found.stream().map(NodeVolume::getNeed).findFirst().orElse("");
        var fields = Map.of("node", node, "host", host, "volume", name, "needed", needed);
        return Html.of(out -> JtevolumeRemoveGenerated.render(out, null, fields, obstacle, needed));
    }

    private Done removeVolume(Form form) {
        String name = form.text("volume");
        form.requireConfirmation(name);
        calls.call(
                ControlCalls.removeVolume(),
                RemoveVolumeRequest.newBuilder()
                        .setNode(form.text("node"))
                        .setName(name)
                        .setForce(!form.optional("needed").orElse("").isEmpty())
                        .build());
        return new Done("The volume " + name + " is removed from " + form.text("host") + ", with all its data.")
                .thenGoTo("/volumes");
    }
}
