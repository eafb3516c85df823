package dev.muster.packaging.contents;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.Digests;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Finds the components in the folder of a package. */
final class Components {
    private static final Pattern LEGAL_FILE = Pattern.compile("(?!.*[.]class$).*(LICENSE|NOTICE)[^/]*");

    /** A row of the dashboard's table of scripts: the file, then its package and version. */
    private static final Pattern SCRIPT = Pattern.compile("(?m)^\\| `\\S+` \\| `(\\S+)` (\\S+),");

    /** A heading in the licences of CodeMirror's bundle. */
    private static final Pattern BUNDLED_SCRIPT = Pattern.compile("(?m)^# (\\S+) (\\S+)$");

    private Components() {}

    /**
     * @param libraries all that Maven has resolved, in CycloneDX
     * @throws IllegalStateException if a jar has the checksum of none of them
     */
    static List<Component> in(Path root, JsonNode libraries) throws IOException {
        var byChecksum = new HashMap<String, JsonNode>();
        for (var library : libraries.path("components")) {
            library.path("hashes")
                    .forEach(hash ->
                            byChecksum.put("sha256:" + hash.path("content").asText(), library));
        }
        var found = new ArrayList<Component>();
        for (var jar : jars(root)) {
            var library = byChecksum.get(Digests.of(Files.readAllBytes(jar), "sha256"));
            if (library == null) {
                throw new IllegalStateException(jar + " differs from every library that Maven has resolved");
            }
            found.add(read(jar, library));
        }
        if (Files.exists(root.resolve("runtime"))) {
            found.add(runtime(
                    properties(Files.readString(root.resolve("runtime/release")).replace("\"", ""))));
        }
        return found;
    }

    private static List<Path> jars(Path root) throws IOException {
        try (var files = Files.walk(root.resolve("lib"))) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    private static Component read(Path jar, JsonNode library) throws IOException {
        var texts = new ArrayList<String>();
        var parts = new LinkedHashSet<JsonNode>();
        try (var zip = new ZipFile(jar.toFile())) {
            for (var entry : Collections.list(zip.entries())) {
                String name = entry.getName();
                if (LEGAL_FILE.matcher(name).matches()) {
                    texts.add(text(zip, entry));
                }
                if (name.endsWith("/VENDOR.md") || name.endsWith("/codemirror.LICENSE")) {
                    var rows = (name.endsWith(".md") ? SCRIPT : BUNDLED_SCRIPT).matcher(text(zip, entry));
                    rows.results().forEach(row -> parts.add(described("npm", row.group(1), row.group(2))));
                } else if (name.endsWith("/pom.properties")) {
                    var pom = properties(text(zip, entry));
                    String artifact = pom.getProperty("artifactId", "");
                    if (!artifact.equals(library.path("name").asText())) {
                        parts.add(described(
                                "maven/" + pom.getProperty("groupId"), artifact, pom.getProperty("version", "")));
                    }
                }
            }
        }
        return new Component(library, texts, List.copyOf(parts));
    }

    private static Component runtime(Properties release) {
        String version = release.getProperty("JAVA_VERSION", "");
        var json = described("generic", "openjdk", version);
        json.put("type", "platform").set("bom-ref", json.path("purl"));
        json.put("publisher", release.getProperty("IMPLEMENTOR", "unknown"));
        json.put("cpe", "cpe:2.3:a:oracle:openjdk:" + version + ":*:*:*:*:*:*:*");
        json.putArray("licenses").addObject().put("expression", "GPL-2.0-only WITH Classpath-exception-2.0");
        return new Component(json, List.of(), List.of());
    }

    private static ObjectNode described(String origin, String name, String version) {
        var json = JsonNodeFactory.instance.objectNode();
        json.put("type", "library").put("name", name).put("version", version);
        return json.put("purl", "pkg:" + origin + "/" + name.replace("@", "%40") + "@" + version);
    }

    private static String text(ZipFile zip, ZipEntry entry) throws IOException {
        return new String(zip.getInputStream(entry).readAllBytes(), UTF_8);
    }

    private static Properties properties(String text) throws IOException {
        var properties = new Properties();
        properties.load(new StringReader(text));
        return properties;
    }
}
