package dev.muster.packaging.contents;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The third-party notices of a package: each component with its licences, then each of their texts once. What a jar does
 * not say itself is in the resource {@code NAME.txt}.
 */
final class Notices {
    private static final String HEADING = """
        Third-party notices

        This package contains the following components. The jars are unchanged. Each name is a package URL, which says
        where the component is published, and the numbers refer to the texts below.
        """;

    private Notices() {}

    /** @throws IllegalStateException if a component has no text of its licence, and the Apache licence does not apply */
    static String of(List<Component> components, String apacheLicense) throws IOException {
        var notices = new StringBuilder(HEADING);
        var texts = new ArrayList<String>();
        for (var component : components) {
            if (component.isOurs() && component.texts().isEmpty()) {
                continue;
            }
            var own = new ArrayList<>(component.texts());
            if (own.isEmpty() && component.licenses().contains("Apache-2.0")) {
                own.add(apacheLicense);
            }
            addition(component.name()).ifPresent(own::add);
            if (own.isEmpty()) {
                throw new IllegalStateException("%s has no text of its licence %s: add %s.txt to the resources of %s"
                        .formatted(
                                component.reference(),
                                component.licenses(),
                                component.name(),
                                Notices.class.getPackageName()));
            }
            notices.append("\n%s\n    %s".formatted(component.reference(), String.join(", ", component.licenses())));
            for (var text : own.stream()
                    .map(each -> each.replace("\r", "").stripTrailing())
                    .distinct()
                    .toList()) {
                if (!texts.contains(text)) {
                    texts.add(text);
                }
                notices.append(" [%d]".formatted(texts.indexOf(text) + 1));
            }
            component
                    .parts()
                    .forEach(part ->
                            notices.append("\n    contains " + part.path("purl").asText()));
        }
        for (int i = 0; i < texts.size(); i++) {
            notices.append("\n\n%s [%d]\n\n%s".formatted("=".repeat(72), i + 1, texts.get(i)));
        }
        return notices + "\n";
    }

    private static Optional<String> addition(String name) throws IOException {
        try (var text = Notices.class.getResourceAsStream(name + ".txt")) {
            return text == null ? Optional.empty() : Optional.of(new String(text.readAllBytes(), UTF_8));
        }
    }
}
