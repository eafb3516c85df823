package dev.muster.worker.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Empty;
import dev.muster.api.ContainerOrder;
import dev.muster.api.DelayClientsRequest;
import dev.muster.api.DockerHost;
import dev.muster.api.DockerHostRequest;
import dev.muster.api.Durations;
import dev.muster.api.HandOverRequest;
import dev.muster.api.MountSecretsRequest;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PullRequest;
import dev.muster.api.SecretSpec;
import dev.muster.api.SwarmOrder;
import dev.muster.api.SwarmReport;
import dev.muster.api.SwarmSecretRequest;
import dev.muster.host.ProgramFailure;
import dev.muster.host.StateLock;
import dev.muster.net.lb.DelayTable;
import dev.muster.net.lb.NftablesException;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import dev.muster.worker.image.ClusterLogins;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageService;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.storage.LocalCopies;
import dev.muster.worker.storage.WorkFailure;
import dev.muster.worker.task.NodeServices;
import dev.muster.worker.volume.VolumeFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a migration, as {@code swarm.proto} describes them. Thread-safe: those that change Docker take turns, and
 * an interrupt ends a call. Throws {@link RpcFailure}: UNAVAILABLE if a repetition may help, otherwise FAILED_PRECONDITION.
 */
public final class HostDocker {
    public static final Path SOCKET = Path.of("/var/run/docker.sock");

    private static final Path SETTINGS = Path.of("/etc/docker/daemon.json");

    private final DockerEngine docker;
    private final NodeServices node;
    private final LocalCopies copies;
    private final DelayTable delays;
    private final StateLock changing = new StateLock();

    private interface Work<T> {
        T run() throws IOException, InterruptedException;
    }

    private interface Change {
        void run() throws IOException, InterruptedException;
    }

    public HostDocker(Path socket, NodeServices node, LocalCopies copies, DelayTable delays) {
        this.docker = new DockerEngine(socket, node.socket(), node.facts().hostname());
        this.node = node;
        this.copies = copies;
        this.delays = delays;
    }

    /** Whether a service of the swarm is the one that {@link #mountSecrets} has created. */
    public static boolean mountsSecrets(JsonNode service) {
        return service.at("/Spec/Name").asText().equals(SwarmSecrets.SERVICE)
                && service.at("/Spec/Labels").has(SwarmSecrets.LABEL);
    }

    /** Docker's response to a GET of this path, in the newest version of its API. */
    public JsonNode get(String path) {
        return docker.get(path);
    }

    public DockerHost inspect(DockerHostRequest request) {
        var defaults = new DaemonDefaults(node.defaults(), SETTINGS);
        return call(() -> new DockerInspection(docker, node.volumes(), defaults, node.clock()).read(request));
    }

    public SwarmReport order(SwarmOrder order) {
        Work<SwarmReport> work = () -> new SwarmOrders(docker).order(order);
        // A second writer must not wait for the copy of a volume.
        return order.getForm() == SwarmOrder.Form.ANY || order.getByName() ? call(work) : inTurn(work);
    }

    public Empty orderContainers(ContainerOrder order) {
        Work<Empty> work = () -> {
            var all = DockerContainer.all(docker);
            for (var container : all) {
                if (order.getServiceNamesList().contains(container.serviceName())
                        || order.getTaskIdsList().contains(container.taskId())) {
                    apply(order.getAction(), container, all);
                }
            }
            return Empty.getDefaultInstance();
        };
        return order.getAction() == ContainerOrder.Action.KILL ? call(work) : inTurn(work);
    }

    private void apply(ContainerOrder.Action action, DockerContainer container, List<DockerContainer> all)
            throws IOException {
        boolean active = container.active(node.clock().instant());
        if (action == ContainerOrder.Action.KILL) {
            if (active) {
                docker.delete("/containers/" + container.id() + "?force=1");
            }
            return;
        }
        for (var volume : AnonymousVolume.of(docker, container)) {
            if (action == ContainerOrder.Action.KEEP_VOLUMES) {
                volume.keep(active);
            } else if (active && all.stream().noneMatch(other -> other.uses(volume.keptName()))) {
                volume.putBack();
            }
        }
    }

    public Empty mountSecrets(MountSecretsRequest request) {
        return change(() -> new SwarmSecrets(docker).mount(request));
    }

    public SecretSpec readSecret(SwarmSecretRequest request) {
        return inTurn(() -> new SwarmSecrets(docker).read(request.getId()));
    }

    public Empty handOver(HandOverRequest request) {
        return change(
                () -> new VolumeHandOver(docker, node.volumes(), copies, node.clock(), DockerContainer.all(docker))
                        .run(request));
    }

    public Empty pull(PullRequest request) {
        var image = request.getContainer().getImage();
        if (request.getShared()
                && node.images()
                        .shared()
                        .assigned(image.substring(image.indexOf('@') + 1))
                        .isEmpty()) {
            throw failure(true, "the leader has not sent the shared image " + image + " yet");
        }
        var pulled = call(() -> ClusterLogins.ask(
                Optional.of(request.getLogin()).filter(login -> !login.isEmpty()),
                request.getContainer().getPull().getRegistryAuth(),
                auth -> node.images().ensure(ImageService.reference(image), auth, PullProgress.ignored())));
        request.getDockerImagesMap().forEach((service, id) -> {
            if (!new ContainerInspection(docker).isSame(id, pulled)) {
                var tag = image.replaceFirst("@.*", "");
                throw docker.refusal("runs " + service + " from another image than the cluster's " + tag
                        + ". To keep that program, run: ssh " + docker.hostname() + " docker save " + id
                        + " | muster image share --input - " + tag + ". To replace it, add --accept " + service
                        + ":image");
            }
        });
        return Empty.getDefaultInstance();
    }

    public Empty delayClients(DelayClientsRequest request) {
        var ports = request.getPortsList().stream()
                .filter(port -> port.getProtocol() == PortProtocol.PROTOCOL_TCP && port.getPublishedPort() > 0)
                .map(PortConfig::getPublishedPort)
                .collect(Collectors.toSet());
        return call(() -> {
            delays.set(ports, Durations.duration(request.getTimeout()));
            return Empty.getDefaultInstance();
        });
    }

    private Empty change(Change change) {
        return inTurn(() -> {
            change.run();
            return Empty.getDefaultInstance();
        });
    }

    private <T> T inTurn(Work<T> work) {
        return call(() -> {
            try (var _ = changing.holdInterruptibly()) {
                return work.run();
            }
        });
    }

    private <T> T call(Work<T> work) {
        try {
            return work.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw failure(true, "the call was cancelled");
        } catch (ImageFailure e) {
            throw failure(e.temporary(), e.getMessage());
        } catch (VolumeFailure e) {
            throw failure(e.kind() == VolumeFailure.Kind.IN_USE, e.getMessage());
        } catch (RuntimeFailure e) {
            throw failure(true, e.getMessage());
        } catch (WorkFailure | ProgramFailure | NftablesException e) {
            throw failure(false, e.getMessage());
        } catch (IOException | UncheckedIOException e) {
            throw failure(false, "could not read or move a file (" + e + "): check the disk, and try again");
        }
    }

    private RpcFailure failure(boolean temporary, @Nullable String message) {
        return new RpcFailure(
                temporary ? RpcCode.UNAVAILABLE : RpcCode.FAILED_PRECONDITION,
                "on " + docker.hostname() + ": " + message);
    }
}
