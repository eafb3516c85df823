package dev.muster.api.template;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Hook;
import dev.muster.api.Mount;
import dev.muster.api.gotemplate.TemplateFailure;
import dev.muster.api.service.Hooks;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Expands the placeholders in the parts of a container's spec that may have them. Pure. */
public final class SpecTemplates {
    private SpecTemplates() {}

    /**
     * Expands a spec.
     *
     * @param values the values of {@link Placeholders}
     * @throws TemplateFailure if a text cannot be expanded; the message names the field
     */
    public static ContainerSpec expand(ContainerSpec spec, Map<String, Object> values) {
        var expanded = spec.toBuilder().clearEnv().clearMounts();
        expanded.setHostname(expand("hostname", spec.getHostname(), values));
        for (var env : spec.getEnvList()) {
            expanded.addEnv(expand("env", env, values));
        }
        for (var mount : spec.getMountsList()) {
            expanded.addMounts(expand(mount, values));
        }
        Hooks.set(
                expanded,
                name -> Hooks.steps(spec.getHooks(), name).stream()
                        .map(step -> expand(name, step, values))
                        .toList());
        return expanded.build();
    }

    private static Hook expand(String name, Hook step, Map<String, Object> values) {
        var expanded = step.toBuilder().clearEnv();
        step.getEnvList().forEach(env -> expanded.addEnv(expand("env of " + name, env, values)));
        return expanded.build();
    }

    private static Mount expand(Mount mount, Map<String, Object> values) {
        var expanded = mount.toBuilder()
                .setSource(expand("mount source", mount.getSource(), values))
                .setTarget(expand("mount target", mount.getTarget(), values));
        if (mount.hasVolume()) {
            var volume = expanded.getVolumeBuilder();
            replaceValues(mount.getVolume().getLabelsMap(), text -> expand("volume label", text, values))
                    .forEach(volume::putLabels);
            if (mount.getVolume().hasDriver()) {
                replaceValues(
                                mount.getVolume().getDriver().getOptionsMap(),
                                text -> expand("volume driver option", text, values))
                        .forEach(volume.getDriverBuilder()::putOptions);
            }
        }
        return expanded.build();
    }

    private static Map<String, String> replaceValues(Map<String, String> map, UnaryOperator<String> change) {
        var result = new TreeMap<String, String>();
        map.forEach((key, value) -> result.put(key, change.apply(value)));
        return result;
    }

    private static String expand(String where, String text, Map<String, Object> values) {
        try {
            return Expansion.text(text, values);
        } catch (TemplateFailure e) {
            throw new TemplateFailure("expanding " + where + " failed: " + e.getMessage());
        }
    }
}
