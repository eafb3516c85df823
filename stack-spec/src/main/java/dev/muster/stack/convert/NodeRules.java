package dev.muster.stack.convert;

import dev.muster.api.ServiceSpec;
import dev.muster.api.container.ContainerRules;
import dev.muster.api.gotemplate.TemplateFailure;
import dev.muster.api.template.Expansion;
import dev.muster.api.template.Placeholders;
import dev.muster.api.template.SpecTemplates;
import dev.muster.stack.document.Position;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import java.util.Map;
import java.util.Optional;

/** Finds settings that every node would reject, and their place in the files of the stack. */
record NodeRules(Places places, Problems problems) {
    /**
     * Checks one service.
     *
     * @param service the service's entry in the file, under the name that it has there
     */
    void check(String name, Value.Field service, ServiceSpec spec) {
        var annotations = spec.getAnnotations();
        Map<String, Object> values = Placeholders.example(annotations.getName(), annotations.getLabelsMap());
        try {
            var container = SpecTemplates.expand(spec.getTask().getContainer(), values);
            ContainerRules.problem(container).ifPresent(problem -> {
                Position at = places.of("service " + annotations.getName() + ": " + problem)
                        .orElse(service.key());
                problems.add(at, "service " + name + ": " + problem);
            });
        } catch (TemplateFailure failure) {
            Position at = Places.scalars(service.value())
                    .filter(scalar -> isBroken(scalar.text(), values))
                    .findFirst()
                    .map(Value::at)
                    .orElse(service.key());
            problems.add(at, "service " + name + ": " + failure.getMessage(), "for a literal {{, write {{\"{{\"}}");
        }
    }

    private static boolean isBroken(String text, Map<String, Object> values) {
        try {
            return text.contains("{{")
                    && Optional.of(Expansion.text(text, values)).isEmpty();
        } catch (TemplateFailure _) {
            return true;
        }
    }
}
