package dev.muster.manager.control.service;

import dev.muster.api.Hook;
import dev.muster.api.ServiceSpec;
import dev.muster.api.image.ImageReference;
import dev.muster.api.service.Hooks;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The images that the pre_start steps of a service name for themselves. Pure. */
public final class HookImages {
    private HookImages() {}

    public static Stream<String> of(ServiceSpec spec) {
        return Hooks.of(spec).getPreStartList().stream().map(Hook::getImage).filter(image -> !image.isEmpty());
    }

    public static ServiceSpec replace(ServiceSpec spec, UnaryOperator<String> change) {
        if (of(spec).findAny().isEmpty()) {
            return spec;
        }
        var changed = spec.toBuilder();
        for (var step :
                changed.getTaskBuilder().getContainerBuilder().getHooksBuilder().getPreStartBuilderList()) {
            if (!step.getImage().isEmpty()) {
                step.setImage(change.apply(step.getImage()));
            }
        }
        return changed.build();
    }

    /** Gives each image the digest to which another spec has pinned its name. */
    public static ServiceSpec pinnedAs(ServiceSpec spec, ServiceSpec other) {
        return replace(
                spec,
                image -> ImageReference.find(image)
                        .flatMap(name -> of(other)
                                .filter(pinned -> pinned.startsWith(name.familiar() + "@"))
                                .findFirst())
                        .orElse(image));
    }
}
