package dev.muster.packaging.contents;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.Digests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/** Finds the components in the folder of a package. */
final class Components {
    private static final String SCRIPTS = "dashboard/vendor/VENDOR.md";
    private static final Pattern LEGAL_FILE = Pattern.compile("(?!.*[.]class$).*(LICENSE|NOTICE)[^/]*");

    /** A row of the table of scripts: the file, its package and version, and the licence. */
    private static final Pattern SCRIPT = Pattern.compile("(?m)^\\| `\\S+` \\| `(\\S+)` (\\S+),[^|]*\\| (\\S+) \\|");

    /** A heading in the licences of CodeMirror's bundle, which are all MIT. */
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
            var texts = texts(jar);
            String table = texts.remove(SCRIPTS);
            found.add(new Component(library, List.copyOf(texts.values())));
            if (table != null) {
                found.addAll(scripts(table, texts.getOrDefault("dashboard/vendor/codemirror.LICENSE", "")));
            }
        }
        if (Files.exists(root.resolve("runtime"))) {
            found.add(runtime(root.resolve("runtime/release")));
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

    /** A jar's licences and notices, and its table of scripts, by their paths. */
    private static SortedMap<String, String> texts(Path jar) throws IOException {
        var texts = new TreeMap<String, String>();
        try (var zip = new ZipFile(jar.toFile())) {
            for (var entry : Collections.list(zip.entries())) {
                if (entry.getName().equals(SCRIPTS)
                        || LEGAL_FILE.matcher(entry.getName()).matches()) {
                    texts.put(
                            entry.getName(),
                            new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
                }
            }
        }
        return texts;
    }

    private static List<Component> scripts(String table, String bundle) {
        var scripts = new ArrayList<Component>();
        SCRIPT.matcher(table).results().forEach(row -> scripts.add(script(row.group(1), row.group(2), row.group(3))));
        BUNDLED_SCRIPT.matcher(bundle).results().forEach(row -> scripts.add(script(row.group(1), row.group(2), "MIT")));
        return scripts.stream().distinct().toList();
    }

    private static Component script(String name, String version, String license) {
        return new Component(described("library", "npm", name, version, license), List.of());
    }

    private static Component runtime(Path release) throws IOException {
        var properties = new Properties();
        try (var in = Files.newInputStream(release)) {
            properties.load(in);
        }
        String version = properties.getProperty("JAVA_VERSION", "").replace("\"", "");
        return new Component(
                described("platform", "generic", "openjdk", version, "GPL-2.0-only WITH Classpath-exception-2.0")
                        .put("cpe", "cpe:2.3:a:oracle:openjdk:" + version + ":*:*:*:*:*:*:*"),
                List.of());
    }

    private static ObjectNode described(String type, String registry, String name, String version, String license) {
        String url = "pkg:" + registry + "/" + name.replace("@", "%40") + "@" + version;
        var json = JsonNodeFactory.instance.objectNode();
        json.put("type", type)
                .put("bom-ref", url)
                .put("name", name)
                .put("version", version)
                .put("purl", url);
        json.putArray("licenses").addObject().put("expression", license);
        return json;
    }
}
