package dev.muster.cli.context;

import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.json.Json;
import dev.muster.cli.value.Csv;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The daemon of a new context, described by {@code --docker} or copied from another context.
 *
 * @param files contents by name, as {@link ContextStore#put} takes them
 */
record Endpoint(String host, boolean verified, Map<String, byte[]> files) {

    private static final Map<String, String> FILES =
            Map.of("ca", Context.AUTHORITY, "cert", Context.CERTIFICATE, "key", Context.KEY);

    /** {@code host=tcp://h:2376,ca=ca.pem,cert=cert.pem,key=key.pem,skip-tls-verify=true}. */
    static Endpoint parse(Invocation invocation, List<String> texts) {
        String host = "";
        boolean verified = true;
        Map<String, byte[]> files = new TreeMap<>();
        for (String text : texts) {
            for (Csv.Field field : Csv.fields(text)) {
                String value = field.value();
                switch (field.key()) {
                    case "host" -> host = value;
                    case "skip-tls-verify" -> verified = !value.equals("true") && !value.equals("1");
                    case "ca", "cert", "key" ->
                        files.put(
                                FILES.get(field.key()),
                                content(invocation.console().directory().resolve(value)));
                    default ->
                        throw new CommandFailure("unrecognized config key: " + field.key()
                                + ": --docker takes host, ca, cert, key and skip-tls-verify");
                }
            }
        }
        return new Endpoint(host, verified, files);
    }

    static Endpoint of(Context context) {
        Map<String, byte[]> files = new TreeMap<>();
        context.files().forEach((name, path) -> files.put(name, content(path)));
        return new Endpoint(context.host(), context.isVerified(), files);
    }

    static byte[] content(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException failure) {
            throw new CommandFailure("cannot read " + file + ": " + failure);
        }
    }

    /** The document with its daemon replaced by this one. */
    Map<String, Object> in(Map<String, Object> document) {
        Map<String, Object> docker = new LinkedHashMap<>();
        docker.put("Host", host);
        docker.put("SkipTLSVerify", !verified);
        Map<String, Object> endpoints = Json.copy(Context.part(document, "Endpoints"));
        endpoints.put("docker", docker);
        Map<String, Object> changed = new LinkedHashMap<>(document);
        changed.put("Endpoints", endpoints);
        return changed;
    }
}
