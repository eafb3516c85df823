package dev.muster.manager.control.service;

import dev.muster.api.ConfigReference;
import dev.muster.api.ContainerSpec;
import dev.muster.api.Names;
import dev.muster.api.SecretReference;
import dev.muster.api.ServiceSpec;
import dev.muster.api.container.ContainerRules;
import dev.muster.api.gotemplate.TemplateFailure;
import dev.muster.api.log.LogSettings;
import dev.muster.api.template.Expansion;
import dev.muster.api.template.PayloadTemplates;
import dev.muster.api.template.Placeholders;
import dev.muster.api.template.SpecTemplates;
import dev.muster.manager.control.request.ControlFailure;
import java.util.Map;

/**
 * Refuses specs that every node would reject regardless of its state, so that no running task is stopped for them.
 * Placeholders are tested with the values of a sample task. Pure.
 */
final class NodeRules {
    private static final String ESCAPE = "; to have double braces as text, write {{\"{{ TEXT }}\"}}";

    private NodeRules() {}

    /**
     * @param spec with its references filled in
     * @param references where secrets and configs with templates are found
     */
    static void check(ServiceSpec spec, References references) {
        var task = spec.getTask();
        var values = Placeholders.example(Names.of(spec), spec.getAnnotations().getLabelsMap());
        ContainerSpec expanded;
        try {
            expanded = SpecTemplates.expand(task.getContainer(), values);
            if (LogSettings.of(task.getLogDriver()) instanceof LogSettings.InFiles settings) {
                Expansion.text(
                        settings.tag(),
                        Placeholders.ofLog(
                                "0".repeat(64),
                                "0".repeat(12),
                                "task",
                                task.getContainer().getImage(),
                                "sha256:" + "0".repeat(64),
                                "command",
                                "host"));
            }
        } catch (TemplateFailure e) {
            throw ControlFailure.invalid("ContainerSpec: " + e.getMessage() + ESCAPE);
        }
        ContainerRules.problem(expanded).ifPresent(problem -> {
            throw ControlFailure.invalid("ContainerSpec: " + problem);
        });
        payloads(expanded, values, references);
    }

    private static void payloads(ContainerSpec container, Map<String, Object> values, References references) {
        var templates = new PayloadTemplates(
                values,
                container,
                id -> references.secret(id).getData(),
                id -> references.config(id).getData());
        try {
            for (SecretReference reference : container.getSecretsList()) {
                var secret = references.secret(reference.getSecretId());
                templates.expand("secret " + reference.getSecretName(), secret.getTemplating(), secret.getData());
            }
            for (ConfigReference reference : container.getConfigsList()) {
                var config = references.config(reference.getConfigId());
                templates.expand("config " + reference.getConfigName(), config.getTemplating(), config.getData());
            }
        } catch (TemplateFailure e) {
            throw ControlFailure.invalid("ContainerSpec: " + e.getMessage());
        }
    }
}
