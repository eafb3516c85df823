package dev.muster.manager.dashboard;

import dev.muster.api.Annotations;
import dev.muster.api.CreateNetworkRequest;
import dev.muster.api.GetNetworkRequest;
import dev.muster.api.Ipam;
import dev.muster.api.IpamConfig;
import dev.muster.api.ListVolumesRequest;
import dev.muster.api.NetworkSpec;
import dev.muster.api.RemoveNetworkRequest;
import dev.muster.api.RemoveVolumeRequest;
import dev.muster.manager.control.Control;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.Outcome.Part;
import dev.muster.manager.dashboard.page.JtevolumeSizeGenerated;
import dev.muster.manager.dashboard.view.VolumeSize;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** Actions on networks and volumes. Any thread. */
final class ObjectActions {
    private final Supplier<Control> control;

    ObjectActions(Supplier<Control> control) {
        this.control = control;
    }

    Map<String, Function<Form, Outcome>> byName() {
        return Map.of(
                "create-network", this::createNetwork,
                "remove-network", this::removeNetwork,
                "volume-size", this::volumeSize,
                "remove-volume", this::removeVolume);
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
        var answer = control.get()
                .networks()
                .create(CreateNetworkRequest.newBuilder().setSpec(spec).build());
        String name = answer.getNetwork().getSpec().getAnnotations().getName();
        return new Done("The network " + name + " is there."
                + (answer.getWarningsCount() == 0 ? "" : " Warning: " + String.join("; ", answer.getWarningsList())));
    }

    private Done removeNetwork(Form form) {
        String name = control.get()
                .networks()
                .get(GetNetworkRequest.newBuilder().setId(form.text("id")).build())
                .getNetwork()
                .getSpec()
                .getAnnotations()
                .getName();
        form.confirms(name);
        control.get()
                .networks()
                .remove(RemoveNetworkRequest.newBuilder().setId(form.text("id")).build());
        return new Done("The network " + name + " is removed.");
    }

    private Part volumeSize(Form form) {
        var request = ListVolumesRequest.newBuilder()
                .setNode(form.text("node"))
                .addNames(form.text("volume"))
                .setSizes(true);
        var found = control.get().volumes().list(request.build()).getVolumesList();
        VolumeSize size = VolumeSize.of(form.text("volume"), form.text("host"), found);
        return new Part(Pages.write(out -> JtevolumeSizeGenerated.render(out, null, size)));
    }

    private Done removeVolume(Form form) {
        String name = form.text("volume");
        form.confirms(name);
        control.get()
                .volumes()
                .remove(RemoveVolumeRequest.newBuilder()
                        .setNode(form.text("node"))
                        .setName(name)
                        .build());
        return new Done("The volume " + name + " is removed from " + form.text("host") + ", with all that was in it.");
    }
}
