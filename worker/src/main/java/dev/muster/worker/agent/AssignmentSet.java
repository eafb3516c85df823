package dev.muster.worker.agent;

import dev.muster.api.Assignment;
import dev.muster.api.AssignmentChange;
import dev.muster.api.AssignmentKey;
import dev.muster.api.AssignmentsMessage;
import dev.muster.api.Blob;
import dev.muster.api.Config;
import dev.muster.api.ContainerSpec;
import dev.muster.api.CsiWork;
import dev.muster.api.Driver;
import dev.muster.api.Ids;
import dev.muster.api.LeaseGrant;
import dev.muster.api.NetworkAssignment;
import dev.muster.api.NetworkEndpoint;
import dev.muster.api.NetworkPeer;
import dev.muster.api.NetworkService;
import dev.muster.api.ProxySettings;
import dev.muster.api.Secret;
import dev.muster.api.ServiceRevision;
import dev.muster.api.StorageWork;
import dev.muster.api.Task;
import dev.muster.api.TaskLease;
import dev.muster.api.VirtualHost;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.network.NetworkDriver;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.TaskStates;
import dev.muster.net.OverlayTables;
import dev.muster.worker.lease.AssignedLeases;
import dev.muster.worker.route.Routes;
import dev.muster.worker.task.AssignedTask;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Everything that managers have assigned to this node; immutable. A part that a change does not touch is the same
 * object afterwards, so changes are cheap to detect.
 *
 * @param peers by NETWORK/NODE
 * @param endpoints by NETWORK/TASK
 * @param services by NETWORK/SERVICE
 * @param logins X-Registry-Auth values by registry; like secrets, they are not in the journal
 * @param storageWork by id; it holds passwords, and is not in the journal either
 * @param csiWork likewise
 * @param proxy at most one, with an empty key
 * @param virtualHosts by name; they hold keys, and are not in the journal
 * @param sharedImages the manifest or index of each, by digest
 * @param grants by task id
 */
record AssignmentSet(
        Map<String, Task> tasks,
        Map<String, ServiceRevision> revisions,
        Map<String, Secret> secrets,
        Map<String, Config> configs,
        Map<String, NetworkAssignment> networks,
        Map<String, NetworkPeer> peers,
        Map<String, NetworkEndpoint> endpoints,
        Map<String, NetworkService> services,
        Map<String, String> logins,
        Map<String, StorageWork> storageWork,
        Map<String, CsiWork> csiWork,
        Map<String, ProxySettings> proxy,
        Map<String, VirtualHost> virtualHosts,
        Map<String, Blob> sharedImages,
        Map<String, LeaseGrant> grants) {
    static final AssignmentSet EMPTY = new AssignmentSet(
            Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of(),
            Map.of(), Map.of(), Map.of(), Map.of(), Map.of());

    /** The set after a change that came in one or more messages, in order; the first message gives the type. */
    AssignmentSet apply(List<AssignmentsMessage> messages) {
        var start = messages.getFirst().getType() == AssignmentsMessage.Type.COMPLETE ? EMPTY : this;
        var draft = start.new Draft();
        for (var message : messages) {
            for (var change : message.getChangesList()) {
                draft.apply(change);
            }
        }
        return draft.finish();
    }

    /** One task with everything that it refers to; empty if there is no such task. */
    Optional<AssignedTask> assigned(String taskId, Driver defaultLogDriver) {
        var task = tasks.get(taskId);
        if (task == null) {
            return Optional.empty();
        }
        var revision = Optional.ofNullable(revisions.get(Ids.revision(task))).map(found -> Hooks.runBy(task, found));
        var taskSecrets = new TreeMap<String, Secret>();
        var taskConfigs = new TreeMap<String, Config>();
        revision.ifPresent(found -> {
            for (var reference : found.getTask().getContainer().getSecretsList()) {
                pick(secrets, reference.getSecretId(), taskSecrets);
            }
            for (var reference : found.getTask().getContainer().getConfigsList()) {
                pick(configs, reference.getConfigId(), taskConfigs);
            }
        });
        var taskNetworks = new TreeMap<String, NetworkAssignment>();
        for (var attachment : task.getNetworksList()) {
            pick(networks, attachment.getNetworkId(), taskNetworks);
        }
        return Optional.of(new AssignedTask(task, revision, taskSecrets, taskConfigs, taskNetworks, defaultLogDriver));
    }

    /** The containers to which updates will bring this node's tasks next. */
    List<ContainerSpec> nextContainers() {
        return tasks.values().stream()
                .filter(task -> task.getNextRevision() != 0 && TaskStates.active(task))
                .map(task -> revisions.get(Ids.revision(task.getServiceId(), task.getNextRevision())))
                .filter(Objects::nonNull)
                .map(revision -> revision.getTask().getContainer())
                .toList();
    }

    private static <T> void pick(Map<String, T> from, String key, Map<String, T> into) {
        var found = from.get(key);
        if (found != null) {
            into.put(key, found);
        }
    }

    /** The tables that the overlay must apply. Networks of other drivers are left out. */
    OverlayTables tables() {
        var overlays = new TreeMap<>(networks);
        overlays.values().removeIf(assignment -> !isOverlay(assignment));
        return new OverlayTables(overlays, peers.values(), endpoints.values(), services.values());
    }

    /** This node's part in leases. */
    AssignedLeases leases() {
        var guarded = new TreeMap<String, TaskLease>();
        tasks.forEach((id, task) -> {
            var revision = revisions.get(Ids.revision(task));
            if (revision != null && (task.hasLease() || FailoverLabel.guards(revision)) && !TaskStates.ended(task)) {
                guarded.put(id, task.getLease());
            }
        });
        return new AssignedLeases(grants, guarded);
    }

    /** Empty if this node serves no routes. */
    Optional<Routes> routes() {
        return Optional.ofNullable(proxy.get("")).map(settings -> new Routes(settings, virtualHosts));
    }

    private static boolean isOverlay(NetworkAssignment assignment) {
        return NetworkDriver.OVERLAY.drives(assignment.getNetwork().getSpec());
    }

    /** Whether both sets agree in everything that tasks need. */
    boolean sameTasks(AssignmentSet other) {
        return tasks.equals(other.tasks)
                && revisions.equals(other.revisions)
                && secrets.equals(other.secrets)
                && configs.equals(other.configs)
                && sharedImages.equals(other.sharedImages)
                && networks.equals(other.networks);
    }

    /** Whether both sets agree in everything about networks. */
    boolean sameNetworks(AssignmentSet other) {
        return networks.equals(other.networks)
                && peers.equals(other.peers)
                && endpoints.equals(other.endpoints)
                && services.equals(other.services);
    }

    /** Tasks, revisions, configs and shared images as a message, for the journal. */
    AssignmentsMessage.Builder taskPart() {
        var message = AssignmentsMessage.newBuilder();
        add(message, tasks, Assignment.newBuilder()::setTask);
        add(message, revisions, Assignment.newBuilder()::setRevision);
        add(message, configs, Assignment.newBuilder()::setConfig);
        add(message, sharedImages, Assignment.newBuilder()::setSharedImage);
        return message;
    }

    /** Networks, peers, endpoints and services as a message, for the journal. */
    AssignmentsMessage.Builder networkPart() {
        var message = AssignmentsMessage.newBuilder();
        add(message, networks, Assignment.newBuilder()::setNetwork);
        add(message, peers, Assignment.newBuilder()::setPeer);
        add(message, endpoints, Assignment.newBuilder()::setEndpoint);
        add(message, services, Assignment.newBuilder()::setService);
        return message;
    }

    /** The rows of the networks' tables, each table in key order. */
    List<Assignment> tableRows() {
        var rows = new ArrayList<Assignment>(peers.size() + endpoints.size() + services.size());
        peers.values()
                .forEach(peer -> rows.add(Assignment.newBuilder().setPeer(peer).build()));
        endpoints
                .values()
                .forEach(endpoint ->
                        rows.add(Assignment.newBuilder().setEndpoint(endpoint).build()));
        services.values()
                .forEach(service ->
                        rows.add(Assignment.newBuilder().setService(service).build()));
        return rows;
    }

    private static <T> void add(
            AssignmentsMessage.Builder message, Map<String, T> items, Function<T, Assignment.Builder> wrap) {
        for (var item : items.values()) {
            message.addChanges(AssignmentChange.newBuilder().setSet(wrap.apply(item)));
        }
    }

    /** Shows counts only: the content is long and may be secret. */
    @Override
    public String toString() {
        return "AssignmentSet[" + tasks.size() + " tasks, " + networks.size() + " networks, " + endpoints.size()
                + " endpoints]";
    }

    /** This set's maps, which are copied when first written to. */
    private final class Draft {

        private final Part<Task> tasks = new Part<>(tasks());
        private final Part<ServiceRevision> revisions = new Part<>(revisions());
        private final Part<Secret> secrets = new Part<>(secrets());
        private final Part<Config> configs = new Part<>(configs());
        private final Part<NetworkAssignment> networks = new Part<>(networks());
        private final Part<NetworkPeer> peers = new Part<>(peers());
        private final Part<NetworkEndpoint> endpoints = new Part<>(endpoints());
        private final Part<NetworkService> services = new Part<>(services());
        private final Part<String> logins = new Part<>(logins());
        private final Part<StorageWork> storageWork = new Part<>(storageWork());
        private final Part<CsiWork> csiWork = new Part<>(csiWork());
        private final Part<ProxySettings> proxy = new Part<>(proxy());
        private final Part<VirtualHost> virtualHosts = new Part<>(virtualHosts());
        private final Part<Blob> sharedImages = new Part<>(sharedImages());
        private final Part<LeaseGrant> grants = new Part<>(grants());

        void apply(AssignmentChange change) {
            switch (change.getChangeCase()) {
                case SET -> set(change.getSet());
                case REMOVE ->
                    part(change.getRemove().getType()).remove(change.getRemove().getId());
                case CHANGE_NOT_SET -> throw new IllegalArgumentException("a change that neither sets nor removes");
            }
        }

        private void set(Assignment item) {
            switch (item.getItemCase()) {
                case TASK -> tasks.put(item.getTask().getId(), item.getTask());
                case REVISION -> revisions.put(item.getRevision().getId(), item.getRevision());
                case SECRET -> secrets.put(item.getSecret().getId(), item.getSecret());
                case CONFIG -> configs.put(item.getConfig().getId(), item.getConfig());
                case LOGIN ->
                    logins.put(item.getLogin().getRegistry(), item.getLogin().getAuth());
                case NETWORK -> networks.put(item.getNetwork().getNetwork().getId(), item.getNetwork());
                case PEER -> {
                    var peer = item.getPeer();
                    peers.put(peer.getNetworkId() + "/" + peer.getNodeId(), peer);
                }
                case ENDPOINT -> {
                    var endpoint = item.getEndpoint();
                    endpoints.put(endpoint.getNetworkId() + "/" + endpoint.getTaskId(), endpoint);
                }
                case SERVICE -> {
                    var service = item.getService();
                    services.put(service.getNetworkId() + "/" + service.getServiceId(), service);
                }
                case STORAGE_WORK -> storageWork.put(item.getStorageWork().getId(), item.getStorageWork());
                case CSI_WORK -> csiWork.put(item.getCsiWork().getId(), item.getCsiWork());
                case SHARED_IMAGE -> sharedImages.put(item.getSharedImage().getDigest(), item.getSharedImage());
                case PROXY -> proxy.put("", item.getProxy());
                case VIRTUAL_HOST -> virtualHosts.put(item.getVirtualHost().getName(), item.getVirtualHost());
                case LEASE -> grants.put(item.getLease().getTaskId(), item.getLease());
                // An item from a newer manager. This version does not know it and ignores it.
                case ITEM_NOT_SET -> {}
            }
        }

        private Part<?> part(AssignmentKey.Type type) {
            return switch (type) {
                case TASK -> tasks;
                case REVISION -> revisions;
                case SECRET -> secrets;
                case CONFIG -> configs;
                case LOGIN -> logins;
                case NETWORK -> networks;
                case NETWORK_PEER -> peers;
                case NETWORK_ENDPOINT -> endpoints;
                case NETWORK_SERVICE -> services;
                case STORAGE_WORK -> storageWork;
                case CSI_WORK -> csiWork;
                case SHARED_IMAGE -> sharedImages;
                case PROXY -> proxy;
                case VIRTUAL_HOST -> virtualHosts;
                case LEASE -> grants;
                case UNRECOGNIZED -> new Part<>(Map.of());
            };
        }

        AssignmentSet finish() {
            return new AssignmentSet(
                    tasks.finish(),
                    revisions.finish(),
                    secrets.finish(),
                    configs.finish(),
                    networks.finish(),
                    peers.finish(),
                    endpoints.finish(),
                    services.finish(),
                    logins.finish(),
                    storageWork.finish(),
                    csiWork.finish(),
                    proxy.finish(),
                    virtualHosts.finish(),
                    sharedImages.finish(),
                    grants.finish());
        }
    }

    private static final class Part<T> {
        private Map<String, T> map;
        private boolean own;

        Part(Map<String, T> start) {
            map = start;
        }

        private Map<String, T> writable() {
            if (!own) {
                map = new TreeMap<>(map);
                own = true;
            }
            return map;
        }

        void put(String key, T value) {
            writable().put(key, value);
        }

        void remove(String key) {
            if (map.containsKey(key)) {
                writable().remove(key);
            }
        }

        Map<String, T> finish() {
            return own ? Collections.unmodifiableMap(map) : map;
        }
    }
}
