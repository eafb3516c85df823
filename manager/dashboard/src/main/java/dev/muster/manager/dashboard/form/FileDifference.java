package dev.muster.manager.dashboard.form;

import dev.muster.api.FieldChange;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.ServiceSpec;
import dev.muster.api.image.ImageReference;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.text.ShownText;
import dev.muster.manager.text.difference.Differences;
import dev.muster.stack.convert.Namespace;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** How a service differs from what its stack's files give. What a deploy fills in or keeps is no difference. Pure. */
public record FileDifference(ServiceSpec inFile, ServiceSpec service) {
    /** The names of networks are as in {@link ServiceForm}. */
    public static FileDifference of(ServiceSpec inFile, ServiceSpec service, UnaryOperator<String> networkNames) {
        var written = asWritten(inFile, networkNames);
        var running = asWritten(service, networkNames);
        if (AutoscaleSpec.LABEL.isIn(service) && inFile.hasReplicated()) {
            running.setReplicated(inFile.getReplicated());
        }
        return new FileDifference(written.build(), running.build());
    }

    private static ServiceSpec.Builder asWritten(ServiceSpec spec, UnaryOperator<String> networkNames) {
        var written = spec.toBuilder();
        var task = written.getTaskBuilder().clearForceUpdate();
        task.getPlacementBuilder().clearPlatforms();
        String prefix = spec.getAnnotations().getLabelsOrDefault(Namespace.LABEL, "") + "_";
        for (var network : task.getNetworksBuilderList()) {
            var aliases = network.getAliasesList().stream()
                    .filter(alias -> !Names.of(spec).equals(prefix + alias))
                    .toList();
            network.setTarget(networkNames.apply(network.getTarget()))
                    .clearAliases()
                    .addAllAliases(aliases);
        }
        var container = task.getContainerBuilder().clearPull();
        container.setImage(ImageReference.familiar(Settings.imageName(spec)).replaceFirst(":latest$", ""));
        container.getSecretsBuilderList().forEach(secret -> secret.clearSecretId());
        container.getConfigsBuilderList().forEach(config -> config.clearConfigId());
        for (var mount : container.getMountsBuilderList()) {
            if (mount.getType() == Mount.Type.VOLUME) {
                mount.getVolumeBuilder().removeLabels(Namespace.LABEL);
            }
        }
        return written;
    }

    /**
     * The service in the order and spelling of the files, from which it must not differ. Otherwise their next deploy would
     * restart its tasks for nothing.
     */
    public static ServiceSpec spelled(ServiceSpec inFile, ServiceSpec service) {
        var spec = inFile.toBuilder();
        var task = spec.getTaskBuilder().setForceUpdate(service.getTask().getForceUpdate());
        service.getTask()
                .getPlacement()
                .getPlatformsList()
                .forEach(one -> task.getPlacementBuilder().addPlatforms(one));
        var running = service.getTask().getContainer();
        var container = task.getContainerBuilder().setImage(running.getImage());
        for (var secret : container.getSecretsBuilderList()) {
            running.getSecretsList().stream()
                    .filter(one -> one.getSecretName().equals(secret.getSecretName()))
                    .forEach(one -> secret.setSecretId(one.getSecretId()));
        }
        for (var config : container.getConfigsBuilderList()) {
            running.getConfigsList().stream()
                    .filter(one -> one.getConfigName().equals(config.getConfigName()))
                    .forEach(one -> config.setConfigId(one.getConfigId()));
        }
        if (AutoscaleSpec.LABEL.isIn(service) && service.hasReplicated()) {
            spec.setReplicated(service.getReplicated());
        }
        return spec.build();
    }

    /** The names of the fields that differ. */
    public List<String> fields() {
        return new Differences(name -> name, false)
                .between(inFile, service).stream().map(FieldChange::getField).toList();
    }

    /**
     * The lines that the file lacks, without values of variables. They cover only what a form can change.
     *
     * @param sources the variables of the deploy from which the file takes one of the service's
     */
    public String lines(Function<String, List<String>> sources) {
        var written = inFile.getTask().getContainer().getEnvList();
        var hidden = service.toBuilder();
        var container = hidden.getTaskBuilder().getContainerBuilder().clearEnv();
        var comments = new StringBuilder();
        for (String line : service.getTask().getContainer().getEnvList()) {
            String name = line.split("=", 2)[0];
            List<String> from = written.contains(line) ? List.of() : sources.apply(name);
            if (from.isEmpty()) {
                container.addEnv(written.contains(line) ? line : name);
            } else {
                written.stream().filter(one -> one.startsWith(name + "=")).forEach(container::addEnv);
                comments.append("# The file takes " + ShownText.line(name) + " from " + StackFileEdit.named(from)
                        + ": give the new value in the next deploy.\n");
            }
        }
        return StackLines.of(inFile, hidden.build(), name -> name) + comments;
    }
}
