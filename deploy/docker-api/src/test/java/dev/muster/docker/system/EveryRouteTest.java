package dev.muster.docker.system;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.muster.api.InitResponse;
import dev.muster.api.JoinResponse;
import dev.muster.api.LeaveResponse;
import dev.muster.api.NodeInfoResponse;
import dev.muster.api.UnlockResponse;
import dev.muster.api.VersionResponse;
import dev.muster.docker.cluster.DockerMembership;
import dev.muster.docker.image.DockerImages;
import dev.muster.docker.image.DockerRegistries;
import dev.muster.docker.image.DockerTransfers;
import dev.muster.docker.volume.DockerVolumes;
import dev.muster.http.Router;
import dev.muster.manager.gate.Gate;
import dev.muster.worker.event.HostEvents;
import dev.muster.worker.image.ContainerdImages;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.RegistryClient;
import dev.muster.worker.image.RegistryHosts;
import dev.muster.worker.image.UserImages;
import dev.muster.worker.runtime.containerd.ContainerdClient;
import dev.muster.worker.volume.LocalVolumes;
import dev.muster.worker.volume.NodeVolumes;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A router accepts only routes that have an access rule. The routes that managers answer are tested in the manager
 * module.
 */
class EveryRouteTest {
    @TempDir
    Path directory;

    /** Images of a containerd that is never called. */
    private UserImages images() {
        var hosts = new RegistryHosts(directory.resolve("hosts"));
        return new ContainerdImages(
                        ContainerdClient.connect(directory.resolve("containerd.sock"), "test"),
                        new RegistryClient(hosts, System::nanoTime),
                        directory,
                        "amd64",
                        InstantSource.system(),
                        new Random(1))
                .byHand(directory.resolve("uploads"), Set::of);
    }

    @Test
    void theDaemonsOwnRoutesHaveAccessRules() {
        var router = new Router(Gate.ofRoot());

        assertThatCode(() -> {
                    new DockerMembership(
                                    _ -> InitResponse.getDefaultInstance(),
                                    _ -> JoinResponse.getDefaultInstance(),
                                    _ -> LeaveResponse.getDefaultInstance(),
                                    _ -> UnlockResponse.getDefaultInstance())
                            .addTo(router);
                    new DockerRegistries(
                                    (image, _) -> {
                                        throw new ImageFailure(ImageFailure.Kind.NOT_FOUND, image);
                                    },
                                    (_, _) -> {})
                            .addTo(router);
                    new DockerVolumes(
                                    new NodeVolumes(
                                            LocalVolumes.open(directory, InstantSource.system(), new HostEvents()),
                                            Map::of),
                                    InstantSource.system(),
                                    new Random(1))
                            .addTo(router);
                    new DockerDiskUse(() -> {
                                throw new IllegalStateException("nobody asks");
                            })
                            .addTo(router);
                    new DockerImages(images(), Optional::empty, InstantSource.system(), new HostEvents()).addTo(router);
                    new DockerTransfers(images(), new HostEvents()).addTo(router);
                    new DockerSystem(
                                    NodeInfoResponse::getDefaultInstance,
                                    VersionResponse::getDefaultInstance,
                                    Optional::empty,
                                    InstantSource.system())
                            .addTo(router);
                })
                .doesNotThrowAnyException();
    }
}
