package dev.muster.worker.migration;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.DockerHost;
import dev.muster.worker.runtime.oci.Ulimits;
import dev.muster.worker.task.ContainerDefaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * What the two daemons of a host give to all their containers.
 *
 * @param dockersFile Docker's {@code daemon.json}
 */
record DaemonDefaults(ContainerDefaults own, Path dockersFile) {
    /** Muster has no such defaults. Each has the value that changes nothing. */
    private static final Map<String, String> ONLY_IN_DOCKER = Map.of(
            "init", "false",
            "no-new-privileges", "false",
            "selinux-enabled", "false",
            "seccomp-profile", "builtin",
            "default-shm-size", "64M");

    void describe(DockerHost.Builder host) throws IOException {
        host.setOwnLogDriver(own.logDriver()).addAllOwnUlimits(own.ulimits());
        if (own.ulimits().stream().noneMatch(limit -> limit.getName().equalsIgnoreCase(Ulimits.OPEN_FILES))) {
            host.addOwnUlimitsBuilder()
                    .setName(Ulimits.OPEN_FILES)
                    .setSoft(Ulimits.OPEN_FILES_SOFT)
                    .setHard(Ulimits.OPEN_FILES_HARD);
        }
        var settings = read();
        var dns = Map.<String, List<String>>of(
                "dns", own.dns().getNameserversList(),
                "dns-search", own.dns().getSearchList(),
                "dns-opts", own.dns().getOptionsList());
        settings.forEachEntry((key, value) -> {
            var values = value.valueStream().map(JsonNode::asText).toList();
            if (dns.containsKey(key)
                    ? !values.isEmpty() && !values.equals(dns.get(key))
                    : !value.asText().isEmpty()
                            && !value.asText().equalsIgnoreCase(ONLY_IN_DOCKER.getOrDefault(key, value.asText()))) {
                host.addDaemonSettings(key);
            }
        });
    }

    /** Docker does not start with a damaged file, so it runs with an earlier one, which is not known. */
    private JsonNode read() throws IOException {
        try {
            return DockerEngine.JSON.readTree(Files.readAllBytes(dockersFile));
        } catch (NoSuchFileException | JacksonException _) {
            return DockerEngine.JSON.missingNode();
        }
    }
}
