package dev.muster.worker.migration;

import dev.muster.api.DockerHost;
import dev.muster.api.DockerHostRequest;
import dev.muster.api.DockerVolume;
import dev.muster.api.container.MountRules;
import dev.muster.worker.storage.Disk;
import dev.muster.worker.volume.LocalVolumes;
import dev.muster.worker.volume.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Describes the host's Docker, and changes nothing. Thread-safe. */
record DockerInspection(DockerEngine docker, LocalVolumes volumes, DaemonDefaults defaults, InstantSource clock) {
    private static final Duration MEASURE_WITHIN = Duration.ofSeconds(3);
    private static final int MEASURED_AT_ONCE = 4;

    DockerHost read(DockerHostRequest request) throws IOException, InterruptedException {
        var info = docker.get("/info");
        var host = DockerHost.newBuilder().setNodeId(info.at("/Swarm/NodeID").asText());
        var state = info.at("/Swarm/LocalNodeState").asText();
        var security = info.path("SecurityOptions").toString();
        if (state.equals("pending") && host.getNodeId().isEmpty()) {
            throw docker.unavailable("is still connecting to its swarm");
        } else if (state.equals("locked")) {
            host.setProblem(
                    docker.refusal("is locked: run `docker swarm unlock` there").text());
        } else if (security.contains("name=rootless") || security.contains("name=userns")) {
            host.setProblem(docker.refusal(
                            "is rootless, or uses userns-remap, so its files have other owners: move its stacks by hand")
                    .text());
        }
        request.getImagesList().stream()
                .filter(image -> docker.find("/images/" + image + "/json").isEmpty())
                .forEach(host::addMissingImages);
        var containers = DockerContainer.all(docker);
        var active =
                containers.stream().filter(one -> one.active(clock.instant())).toList();
        var running = active.stream().map(DockerContainer::serviceId).collect(Collectors.toSet());
        host.addAllActiveServices(
                request.getServicesList().stream().filter(running::contains).toList());
        var contents = new LinkedHashMap<DockerVolume.Builder, Path>();
        for (var name : request.getVolumesList()) {
            var volume = host.addVolumesBuilder().setName(name);
            containers.stream()
                    .filter(one -> one.serviceId().isEmpty() && one.uses(name))
                    .forEach(one -> volume.addContainers(one.name()));
            describe(volume, DockerVolumeEntry.find(docker, name)).ifPresent(content -> contents.put(volume, content));
        }
        if (request.getMeasure()) {
            int group = group(docker.socket());
            host.setSocketGroup(group == group(docker.ownSocket()) ? 0 : group);
            host.setFreeBytes(Files.getFileStore(volumes.root()).getUsableSpace());
            host.setRootDirectory(info.path("DockerRootDir").asText());
            defaults.describe(host);
            for (var container : containers) {
                if (request.getServicesList().contains(container.serviceId())) {
                    addTask(container, host, contents);
                } else if (container.serviceId().isEmpty() && active.contains(container)) {
                    host.addContainersBuilder().setName(container.name()).addAllNetworks(container.networks());
                }
            }
            measure(contents);
        }
        if (request.getContents()) {
            host.setContents(new DockerInventory(docker).read(info, containers));
        }
        return host.build();
    }

    private void addTask(DockerContainer listed, DockerHost.Builder host, Map<DockerVolume.Builder, Path> contents)
            throws IOException {
        var container = host.addContainersBuilder().setName(listed.name()).setServiceId(listed.serviceId());
        if (listed.active(clock.instant())) {
            new ContainerInspection(docker).describe(listed, container);
        }
        for (var anonymous : AnonymousVolume.of(docker, listed)) {
            if (!MountRules.TEMPORARY.matcher(anonymous.target()).matches()) {
                container.putAnonymousVolumes(anonymous.target(), anonymous.keptName());
                var volume = host.addVolumesBuilder().setName(anonymous.keptName());
                describe(volume, anonymous.holder()).ifPresent(content -> contents.put(volume, content));
            }
        }
    }

    /** The group that may use a socket; 0 if there is none. */
    private static int group(Path socket) throws IOException {
        return Files.exists(socket) && Files.getPosixFilePermissions(socket).contains(PosixFilePermission.GROUP_WRITE)
                ? (Integer) Files.getAttribute(socket, "unix:gid")
                : 0;
    }

    /** Returns the directory of its content, if Docker has that on this disk. */
    private Optional<Path> describe(DockerVolume.Builder volume, Optional<DockerVolumeEntry> found) throws IOException {
        var name = volume.getName();
        volume.setMusterHasFiles(
                volumes.inspect(name).filter(Volume::onThisDisk).isPresent()
                        && new VolumeDirectory(volumes.root().resolve(name)).hasFiles());
        found.ifPresent(one -> volume.setExists(true)
                .setDriver(one.driver())
                .setMounted(MountRules.isLocal(one.driver()) && !one.onThisDisk()));
        if (found.isEmpty() || !found.get().onThisDisk()) {
            return Optional.empty();
        }
        var directory = found.get().directory();
        volume.setEmptied(!directory.hasContent())
                .setHasFiles(directory.hasFiles())
                .setNeedsCopy(directory.needsCopyTo(volumes.root()));
        return Optional.of(directory.content());
    }

    private static void measure(Map<DockerVolume.Builder, Path> contents) throws InterruptedException {
        try (var threads = Executors.newFixedThreadPool(
                MEASURED_AT_ONCE, Thread.ofVirtual().factory())) {
            var counts = contents.values().stream()
                    .<Callable<Long>>map(content -> () -> Disk.bytes(content))
                    .toList();
            var sizes = threads.invokeAll(counts, MEASURE_WITHIN.toMillis(), TimeUnit.MILLISECONDS)
                    .iterator();
            for (var volume : contents.keySet()) {
                var size = sizes.next();
                if (size.state() == Future.State.SUCCESS) {
                    volume.setBytes(size.resultNow());
                }
            }
        }
    }
}
