package dev.muster.packaging.contents;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * A library, a script or the Java runtime in a package.
 *
 * @param json its description in CycloneDX
 * @param texts the licences and notices that come with it
 * @param parts the scripts and the copies of other libraries that it contains
 */
record Component(JsonNode json, List<String> texts, List<JsonNode> parts) {

    String name() {
        return json.path("name").asText();
    }

    String reference() {
        return json.path("bom-ref").asText();
    }

    boolean isOurs() {
        return json.path("group").asText().equals("dev.muster");
    }

    /** SPDX identifiers, or names where Maven knows no identifier. */
    List<String> licenses() {
        return json.path("licenses")
                .valueStream()
                .map(entry -> entry.has("expression")
                        ? entry.path("expression").asText()
                        : entry.at("/license/id")
                                .asText(entry.at("/license/name").asText()))
                .toList();
    }
}
