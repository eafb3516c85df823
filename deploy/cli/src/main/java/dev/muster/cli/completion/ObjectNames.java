package dev.muster.cli.completion;

import dev.muster.api.ApiClient;
import dev.muster.api.ClusterLogin;
import dev.muster.api.ListClientsRequest;
import dev.muster.api.ListConfigsRequest;
import dev.muster.api.ListRegistryLoginsRequest;
import dev.muster.api.ListSecretsRequest;
import dev.muster.api.ListServicesRequest;
import dev.muster.api.ListSharedImagesRequest;
import dev.muster.api.ListStorageRequest;
import dev.muster.api.ListUsersRequest;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.User;
import dev.muster.api.Volume;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.ImageCalls;
import dev.muster.api.call.StorageCalls;
import dev.muster.api.image.ImageReference;
import dev.muster.api.service.Replicas;
import dev.muster.cli.command.Queries;
import dev.muster.cli.json.Json;
import dev.muster.cli.transport.Daemon;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The names of the cluster's and the node's objects; empty if the daemon does not answer. */
record ObjectNames(Daemon daemon, Supplier<List<String>> contexts) {

    private static final int MAX_SLOTS = 100;
    private static final String NAMESPACE = "com.docker.stack.namespace";

    /** The names of several kinds. A worker answers for some of them only. */
    Stream<String> ofAny(String... kinds) {
        return Stream.of(kinds).flatMap(kind -> of(kind).stream());
    }

    /** The names of the objects of one kind. Most kinds are names of command groups. */
    List<String> of(String kind) {
        try {
            return switch (kind) {
                case "context" -> contexts.get();
                case "service" -> services().stream().map(Names::of).toList();
                case "stack" ->
                    services().stream()
                            .map(service -> service.getSpec().getAnnotations().getLabelsOrDefault(NAMESPACE, ""))
                            .filter(name -> !name.isEmpty())
                            .distinct()
                            .sorted()
                            .toList();
                case "client" ->
                    daemon
                            .call(ControlCalls.listClients(), ListClientsRequest.getDefaultInstance())
                            .getClientsList()
                            .stream()
                            .map(ApiClient::getName)
                            .toList();
                case "registry" ->
                    daemon
                            .call(ControlCalls.listRegistryLogins(), ListRegistryLoginsRequest.getDefaultInstance())
                            .getLoginsList()
                            .stream()
                            .map(ClusterLogin::getId)
                            .toList();
                case "user" ->
                    daemon.call(ControlCalls.listUsers(), ListUsersRequest.getDefaultInstance()).getUsersList().stream()
                            .map(User::getName)
                            .toList();
                case "node" ->
                    Queries.nodes(daemon).stream()
                            .map(node -> node.getDescription().getHostname())
                            .toList();
                case "network" ->
                    Queries.networks(daemon).stream().map(Names::of).toList();
                case "secret" ->
                    daemon
                            .call(ControlCalls.listSecrets(), ListSecretsRequest.getDefaultInstance())
                            .getSecretsList()
                            .stream()
                            .map(Names::of)
                            .toList();
                case "config" ->
                    daemon
                            .call(ControlCalls.listConfigs(), ListConfigsRequest.getDefaultInstance())
                            .getConfigsList()
                            .stream()
                            .map(Names::of)
                            .toList();
                default -> ofNodes(kind);
            };
        } catch (DaemonFailure | UnreachableFailure _) {
            return List.of();
        }
    }

    /** The kinds that are stored on nodes or run there. */
    private List<String> ofNodes(String kind) {
        return switch (kind) {
            case "image" ->
                Json.read(daemon.json("/images/json")).items().stream()
                        .flatMap(image -> image.texts("RepoTags").stream())
                        .toList();
            case "shared image" -> sharedImages();
            case "volume" ->
                Json.read(daemon.json("/volumes")).items("Volumes").stream()
                        .map(volume -> volume.text("Name"))
                        .toList();
            case "recorded volume" ->
                daemon
                        .call(StorageCalls.listStorage(), ListStorageRequest.getDefaultInstance())
                        .getVolumesList()
                        .stream()
                        .map(Volume::getId)
                        .toList();
            case "mounted volume" -> mountedVolumes();
            case "slot" -> services().stream().flatMap(ObjectNames::slots).toList();
            case "running container" ->
                Json.read(daemon.json("/containers/json")).items().stream()
                        .flatMap(container -> container.texts("Names").stream())
                        .map(name -> name.replaceFirst("^/", ""))
                        .toList();
            default -> List.of();
        };
    }

    private static Stream<String> slots(Service service) {
        long replicas = Replicas.isReplicated(service.getSpec()) ? Replicas.of(service.getSpec()) : 0;
        return LongStream.rangeClosed(1, Math.min(MAX_SLOTS, replicas))
                .mapToObj(slot -> Names.of(service) + "." + slot);
    }

    /** Without templates, which are no names. */
    private List<String> mountedVolumes() {
        return services().stream()
                .flatMap(service -> service.getSpec().getTask().getContainer().getMountsList().stream())
                .filter(mount -> mount.getType() == Mount.Type.VOLUME)
                .map(Mount::getSource)
                .filter(name -> !name.isEmpty() && !name.contains("{{"))
                .toList();
    }

    private List<String> sharedImages() {
        return daemon
                .call(ImageCalls.listSharedImages(), ListSharedImagesRequest.getDefaultInstance())
                .getEntriesList()
                .stream()
                .flatMap(entry -> entry.getNamesList().stream())
                .map(name -> ImageReference.familiar(name.getId()))
                .toList();
    }

    private List<Service> services() {
        return daemon.call(ControlCalls.listServices(), ListServicesRequest.getDefaultInstance())
                .getServicesList();
    }
}
