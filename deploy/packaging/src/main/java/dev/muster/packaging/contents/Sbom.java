package dev.muster.packaging.contents;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.UUID;

/** A package's software bill of materials, in CycloneDX. The same components give the same bytes. Pure. */
final class Sbom {

    private Sbom() {}

    /** @param libraries Maven's list, which says what each library depends on */
    static JsonNode of(String name, String version, List<Component> components, JsonNode libraries) {
        var references = components.stream().map(Component::reference).toList();
        var sbom = JsonNodeFactory.instance.objectNode();
        sbom.put("bomFormat", "CycloneDX").put("version", 1).set("specVersion", libraries.path("specVersion"));
        var subject = sbom.putObject("metadata").putObject("component");
        subject.put("type", "application")
                .put("bom-ref", name)
                .put("name", name)
                .put("version", version);
        subject.putArray("licenses").addObject().put("expression", "Apache-2.0");
        var all = sbom.putArray("components");
        for (var component : components) {
            all.add(component.json());
            // Not nested, because some scanners read only the top level.
            for (var part : component.parts()) {
                var copy = part.<ObjectNode>deepCopy().put("description", "A part of " + component.name());
                all.add(copy.put(
                        "bom-ref",
                        component.reference() + " " + part.path("purl").asText()));
            }
        }

        var dependencies = sbom.putArray("dependencies");
        var ofSubject = dependencies.addObject().put("ref", name).putArray("dependsOn");
        components.stream()
                .filter(component -> component.isOurs() || component.name().equals("openjdk"))
                .forEach(component -> ofSubject.add(component.reference()));
        for (var library : libraries.path("dependencies")) {
            if (references.contains(library.path("ref").asText())) {
                var shipped =
                        library.path("dependsOn").valueStream().filter(used -> references.contains(used.asText()));
                dependencies
                        .addObject()
                        .put("ref", library.path("ref").asText())
                        .putArray("dependsOn")
                        .addAll(shipped.toList());
            }
        }
        return sbom.put(
                "serialNumber",
                "urn:uuid:" + UUID.nameUUIDFromBytes(sbom.toString().getBytes(UTF_8)));
    }
}
