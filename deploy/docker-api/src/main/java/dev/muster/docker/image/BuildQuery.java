package dev.muster.docker.image;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.image.ImageReference;
import dev.muster.api.image.RegistryNames;
import dev.muster.api.text.LetterCase;
import dev.muster.docker.request.DockerJson;
import dev.muster.docker.request.DockerRequest;
import dev.muster.http.HttpFailure;
import dev.muster.worker.build.BuildOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parameters of {@code POST /build}. Clients send all of them, most with a value that means "not set". */
record BuildQuery(DockerRequest request) {
    /** Parameters with the options of buildah that take the same values. */
    private static final Map<String, String> LIMITS = Map.of(
            "memory",
            "memory",
            "memswap",
            "memory-swap",
            "shmsize",
            "shm-size",
            "cpushares",
            "cpu-shares",
            "cpuperiod",
            "cpu-period",
            "cpuquota",
            "cpu-quota",
            "cpusetcpus",
            "cpuset-cpus",
            "cpusetmems",
            "cpuset-mems");

    private static final Map<String, String> REFUSED = Map.of(
            "remote",
            "a context from a URL: the daemon does not download contexts, so send the files",
            "squash",
            "--squash: copy the files into a final stage instead",
            "cgroupparent",
            "--cgroup-parent",
            "securityopt",
            "--security-opt",
            "isolation",
            "--isolation",
            "outputs",
            "--output");

    private static final Set<String> UNSET = Set.of("", "0", "false", "null", "[]", "default");

    BuildOrder order() {
        // Without a session, a request for BuildKit has its context in the body, like any other.
        if (isSet("session")) {
            throw new HttpFailure(501, "not supported: " + DockerBuilds.NO_BUILDKIT);
        }
        REFUSED.forEach((parameter, what) -> {
            if (isSet(parameter)) {
                throw new HttpFailure(501, "not supported: a build with " + what);
            }
        });
        return new BuildOrder(
                request.query("dockerfile"),
                request.query("target"),
                texts("buildargs"),
                texts("labels"),
                network(),
                all("extrahosts").map(host -> host.replace('=', ':')).toList(),
                flags());
    }

    boolean isSet(String parameter) {
        return !UNSET.contains(LetterCase.lower(request.query(parameter)));
    }

    private Stream<String> all(String parameter) {
        return request.exchange().queryAll(parameter).stream().filter(value -> !value.isEmpty());
    }

    List<ImageReference> names() {
        return all("t").map(name -> DockerImages.newName(name, "")).distinct().toList();
    }

    private BuildOrder.NetworkMode network() {
        return switch (request.query("networkmode")) {
            case "", "default", "bridge" -> BuildOrder.NetworkMode.BRIDGE;
            case "host" -> BuildOrder.NetworkMode.HOST;
            case "none" -> BuildOrder.NetworkMode.NONE;
            case String other ->
                throw new HttpFailure(
                        501, "not supported: a build in the network " + other + ". Use bridge, host or none");
        };
    }

    private List<String> flags() {
        var flags = new ArrayList<String>();
        LIMITS.forEach((parameter, flag) -> {
            var value = request.query(parameter);
            if (!value.matches("[-,0-9]*")) {
                throw new HttpFailure(400, "invalid " + parameter + " '" + value + "': expected a number");
            }
            if (parameter.startsWith("cpuset") ? !value.isEmpty() : isSet(parameter)) {
                flags.add("--" + flag + "=" + value);
            }
        });
        for (var limit : json("ulimits", JsonNode::isArray, "list")) {
            flags.add("--ulimit=" + limit.path("Name").asText() + "="
                    + limit.path("Soft").asLong() + ":" + limit.path("Hard").asLong());
        }
        if (request.isOn("nocache")) {
            flags.add("--no-cache");
        }
        return flags;
    }

    /** An argument without a value keeps its default. */
    private Map<String, String> texts(String parameter) {
        return json(parameter, JsonNode::isObject, "object")
                .propertyStream()
                .filter(entry -> !entry.getValue().isNull())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().asText()));
    }

    private JsonNode json(String parameter, Predicate<JsonNode> valid, String expected) {
        var json = DockerJson.parseOrMissing(request.query(parameter));
        if (isSet(parameter) && !valid.test(json)) {
            throw new HttpFailure(400, "invalid " + parameter + ": expected a JSON " + expected);
        }
        return json;
    }

    /** The entry of X-Registry-Config for an image's registry, in the form of X-Registry-Auth. */
    String registryAuth(String image) {
        var header = request.exchange().header("X-Registry-Config").orElse("");
        for (var entry : DockerRequest.decoded(header).properties()) {
            if (entry.getValue().isObject() && RegistryNames.same(entry.getKey(), ImageReference.registryOf(image))) {
                // docker-py capitalizes the fields that come from a credential helper.
                var auth = DockerJson.object();
                entry.getValue().forEachEntry((field, value) -> auth.set(LetterCase.lower(field), value));
                return Base64.getUrlEncoder().encodeToString(auth.toString().getBytes(StandardCharsets.UTF_8));
            }
        }
        return "";
    }
}
