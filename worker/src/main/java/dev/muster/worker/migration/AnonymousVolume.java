package dev.muster.worker.migration;

import dev.muster.api.container.SwarmMarks;
import dev.muster.host.AtomicFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A volume that a swarm deletes with its task's container. To keep it, its directory is renamed into a named volume. A
 * running container does not notice that, so it can be done before the stop, and includes what the stop writes.
 *
 * @param target its path in the container
 * @param keptName that of the named volume
 */
record AnonymousVolume(DockerEngine docker, DockerVolumeEntry entry, String target, String keptName) {
    /** Those of a task's container that are on this host's disk, and can be written. */
    static List<AnonymousVolume> of(DockerEngine docker, DockerContainer container) {
        var found = new ArrayList<AnonymousVolume>();
        for (var mount : container.volumes()) {
            var name = mount.path("Name").asText();
            var target = mount.path("Destination").asText();
            // To rescue such a volume, people mount it by its long name.
            if (name.matches("[0-9a-f]{64}")
                    && mount.path("RW").asBoolean()
                    && container
                            .details(docker)
                            .at("/HostConfig/Mounts")
                            .valueStream()
                            .noneMatch(asked -> asked.path("Source").asText().equals(name))) {
                DockerVolumeEntry.find(docker, name)
                        .filter(DockerVolumeEntry::onThisDisk)
                        .ifPresent(entry -> found.add(new AnonymousVolume(
                                docker, entry, target, SwarmMarks.keptVolume(container.serviceName(), target, name))));
            }
        }
        return found;
    }

    /** The volume that has the files now. */
    Optional<DockerVolumeEntry> holder() {
        return entry.directory().hasContent() ? Optional.of(entry) : DockerVolumeEntry.find(docker, keptName);
    }

    /** @param inUse a process may still write to it, so it is kept even without files */
    void keep(boolean inUse) throws IOException {
        var source = entry.directory();
        if (inUse ? source.hasContent() : source.hasFiles()) {
            var kept = new DockerVolumeEntry(docker.post("/volumes/create", Map.of("Name", keptName))).directory();
            if (kept.hasFiles()) {
                throw docker.refusal("has other files in its volume " + keptName + ": remove it, and try again");
            }
            AtomicFiles.move(source.content(), kept.content());
        }
    }

    void putBack() throws IOException {
        var kept = DockerVolumeEntry.find(docker, keptName).map(DockerVolumeEntry::directory);
        if (!entry.directory().hasContent()
                && kept.filter(VolumeDirectory::hasContent).isPresent()) {
            AtomicFiles.move(kept.get().content(), entry.directory().content());
            docker.delete("/volumes/" + keptName);
        }
    }
}
