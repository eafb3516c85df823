package dev.muster.manager.control.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.muster.api.CallFrame;
import dev.muster.api.CallStart;
import dev.muster.api.ContainerOrder;
import dev.muster.api.DelayClientsRequest;
import dev.muster.api.DockerHost;
import dev.muster.api.DockerHostRequest;
import dev.muster.api.Endpoint;
import dev.muster.api.HandOverRequest;
import dev.muster.api.HostContainer;
import dev.muster.api.MountSecretsRequest;
import dev.muster.api.Names;
import dev.muster.api.NodeRole;
import dev.muster.api.PullRequest;
import dev.muster.api.SecretSpec;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.SwarmOrder;
import dev.muster.api.SwarmOrder.Form;
import dev.muster.api.SwarmReport;
import dev.muster.api.SwarmSecretRequest;
import dev.muster.api.SwarmSnapshot;
import dev.muster.api.Task;
import dev.muster.api.TaskState;
import dev.muster.api.channel.CallFrames;
import dev.muster.api.channel.NodeChannel;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.TaskStates;
import dev.muster.manager.control.container.ScriptedNode;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.simulation.Simulation;
import dev.muster.rpc.Conversation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** A swarm on the hosts of a simulation, behind their calls. Its tasks follow their services at the next {@link #tick}. */
final class ToySwarm implements NodeChannel {
    static final String DIGEST = "sha256:" + "d".repeat(64);

    private final Simulation cluster;
    private int lastTask;
    private final SwarmSnapshot.Builder snapshot = SwarmSnapshot.newBuilder();
    final Map<String, Form> forms = new TreeMap<>();
    private final Map<String, List<String>> constraints = new TreeMap<>();
    /** As VOLUME@NODE. */
    final Set<String> inDocker = new TreeSet<>();

    final Set<String> inMuster = new TreeSet<>();
    final Set<String> delayed = new TreeSet<>();
    final Set<String> pulled = new TreeSet<>();
    /** By service: what each of its containers is like. Their anonymous volumes have files. */
    final Map<String, HostContainer.Builder> containers = new TreeMap<>();

    /** Is added to each host's description. */
    final DockerHost.Builder docker = DockerHost.newBuilder();

    /** The files in anonymous volumes, as VOLUME@NODE with the name under which they would be kept. */
    final Set<String> anonymous = new TreeSet<>();

    final List<String> killed = new ArrayList<>();
    boolean left;
    boolean mountsSecrets;
    int socketGroup;
    long freeBytes = 7;
    /** Asked before and after each call, with its name and node. */
    BiPredicate<String, String> fails = (_, _) -> false;

    ToySwarm(Simulation cluster) {
        this.cluster = cluster;
        for (var node : cluster.state().nodes().values()) {
            snapshot.addNodes(node.toBuilder().setId("swarm-" + node.getId())).setNodeId("swarm-node1");
        }
        snapshot.getNodesBuilder(0).getSpecBuilder().setRole(NodeRole.ROLE_MANAGER);
    }

    SwarmSnapshot.Builder objects() {
        return snapshot;
    }

    /** With a running task, and its volumes, on each of the nodes. */
    void add(ServiceSpec.Builder spec, String... nodes) {
        var id = Names.of(spec.build());
        snapshot.addServices(Service.newBuilder()
                        .setId(id)
                        .setSpec(spec)
                        .setEndpoint(Endpoint.newBuilder()
                                .addAllPorts(spec.getEndpoint().getPortsList())))
                .putStoredSpecs(id, "spec of " + id);
        forms.put(id, Form.STORED);
        for (var node : nodes) {
            addTask(id, node);
            SwarmGroups.volumes(spec.build()).forEach(volume -> inDocker.add(volume + "@" + node));
        }
    }

    /** Gives the service's running tasks an anonymous volume with files. */
    void addAnonymous(String service, String target, String volume) {
        container(service).putAnonymousVolumes(target, volume);
        tasks(service)
                .forEach(task -> anonymous.add(volume + "@" + task.getNodeId().replace("swarm-", "")));
    }

    HostContainer.Builder container(String service) {
        return containers.computeIfAbsent(
                service,
                _ -> HostContainer.newBuilder()
                        .setServiceId(service)
                        .setName(service + ".1")
                        .setRunning(true)
                        .setImageId("sha256:1")
                        .addImageDigests("db@" + DIGEST));
    }

    void addTask(String service, String node) {
        long slot = tasks(service).size() + 1L;
        snapshot.addTasksBuilder()
                .setId("task" + ++lastTask)
                .setServiceId(service)
                .setSlot(slot)
                .setNodeId("swarm-" + node)
                .setDesiredState(TaskState.TASK_RUNNING)
                .getStatusBuilder()
                .setState(TaskState.TASK_RUNNING);
    }

    List<Task> tasks(String service) {
        return snapshot.getTasksList().stream()
                .filter(task -> task.getServiceId().equals(service))
                .toList();
    }

    /** Without a constraint, a task starts on the first node. */
    void tick() {
        for (var service : snapshot.getServicesList()) {
            var id = service.getId();
            if (forms.get(id) == Form.STOPPED || forms.get(id) == Form.REMOVED) {
                var others = snapshot.getTasksList().stream()
                        .filter(task -> !task.getServiceId().equals(id))
                        .toList();
                snapshot.clearTasks().addAllTasks(others);
                Stream.ofNullable(containers.remove(id))
                        .flatMap(container -> container.getAnonymousVolumesMap().values().stream())
                        .forEach(volume -> anonymous.removeIf(one -> one.startsWith(volume + "@")));
            } else if (tasks(id).size() < Replicas.slots(service.getSpec())) {
                addTask(
                        id,
                        forms.get(id) == Form.PLACED
                                ? constraints.get(id).getFirst().replace("node.id==swarm-", "")
                                : "node1");
            }
        }
    }

    @Override
    public synchronized Conversation<CallFrame, CallFrame> open(CallStart start) {
        try {
            if (!fails.test(start.getCall(), start.getNodeId())) {
                var answer = answer(start.getCall(), start.getNodeId(), start.getRequest());
                if (!fails.test(start.getCall(), start.getNodeId())) {
                    return new ScriptedNode(CallFrames.message(answer), CallFrames.SUCCESS).open(start);
                }
            }
            throw ControlFailure.unavailable("node " + start.getNodeId() + " stopped responding");
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    private MessageLite answer(String call, String node, ByteString request) throws InvalidProtocolBufferException {
        switch (call) {
            case "InspectDocker" -> {
                return inspect(node, DockerHostRequest.parseFrom(request));
            }
            case "OrderSwarm" -> {
                return order(SwarmOrder.parseFrom(request));
            }
            case "ReadSwarmSecret" -> {
                assertThat(mountsSecrets).isTrue();
                return SecretSpec.newBuilder()
                        .setData(ByteString.copyFromUtf8("value of "
                                + SwarmSecretRequest.parseFrom(request).getId()))
                        .build();
            }
            case "MountSwarmSecrets" ->
                mountsSecrets = MountSecretsRequest.parseFrom(request).getSecretsCount() > 0;
            case "Pull" ->
                pulled.add(PullRequest.parseFrom(request).getContainer().getImage() + "@" + node);
            case "HandOverVolumes" -> handOver(node, HandOverRequest.parseFrom(request));
            case "OrderContainers" -> order(node, ContainerOrder.parseFrom(request));
            case "DelayClients" -> {
                delayed.removeIf(port -> port.endsWith("@" + node));
                DelayClientsRequest.parseFrom(request)
                        .getPortsList()
                        .forEach(port -> delayed.add(port.getPublishedPort() + "@" + node));
            }
            default -> throw new AssertionError(call);
        }
        return Empty.getDefaultInstance();
    }

    DockerHost inspect(String node, DockerHostRequest request) {
        var host = docker.clone()
                .setNodeId(left ? "" : "swarm-" + node)
                .setSocketGroup(socketGroup)
                .setFreeBytes(freeBytes)
                .addAllMissingImages(request.getImagesList());
        for (var name : request.getVolumesList()) {
            boolean theirs = inDocker.contains(name + "@" + node);
            boolean ours = inMuster.contains(name + "@" + node);
            host.addVolumesBuilder()
                    .setName(name)
                    .setExists(theirs || ours)
                    .setHasFiles(theirs)
                    .setEmptied(!theirs && ours)
                    .setMusterHasFiles(ours)
                    .setNeedsCopy(true)
                    .setBytes(7);
        }
        request.getServicesList().stream()
                .filter(id -> tasks(id).stream()
                        .anyMatch(task -> task.getNodeId().equals(host.getNodeId()) && TaskStates.holds(task)))
                .forEach(host::addActiveServices);
        for (var id : request.getMeasure() ? host.getActiveServicesList() : List.<String>of()) {
            Stream.ofNullable(containers.get(id)).forEach(container -> {
                host.addContainers(container.build());
                container
                        .getAnonymousVolumesMap()
                        .values()
                        .forEach(name -> host.addVolumesBuilder()
                                .setName(name)
                                .setExists(true)
                                .setHasFiles(true));
            });
        }
        if (request.getContents()) {
            host.getContentsBuilder()
                    .setOfManager(node.equals("node1"))
                    .addAllServices(forms.keySet().stream()
                            .filter(id -> forms.get(id) == Form.STORED)
                            .toList())
                    .addAllVolumes(inDocker.stream()
                            .filter(volume -> volume.endsWith("@" + node))
                            .map(volume -> volume.replace("@" + node, ""))
                            .toList());
        }
        return host.build();
    }

    private void order(String node, ContainerOrder order) {
        for (var task : snapshot.getTasksList()) {
            var service = task.getServiceId();
            if (task.getNodeId().equals("swarm-" + node)
                    && (order.getServiceNamesList().contains(service)
                            || order.getTaskIdsList().contains(task.getId()))) {
                var volumes = Stream.ofNullable(containers.get(service))
                        .flatMap(container -> container.getAnonymousVolumesMap().values().stream())
                        .map(volume -> volume + "@" + node);
                switch (order.getAction()) {
                    case KEEP_VOLUMES -> volumes.filter(anonymous::remove).forEach(inDocker::add);
                    case PUT_BACK_VOLUMES -> volumes.filter(inDocker::remove).forEach(anonymous::add);
                    case KILL, UNRECOGNIZED -> killed.add(service + "@" + node);
                }
            }
        }
    }

    private SwarmReport order(SwarmOrder order) {
        var report = SwarmReport.newBuilder();
        for (var entry : order.getServicesList()) {
            var form = forms.get(entry.getId());
            if (order.getForm() != Form.ANY
                    && form != Form.REMOVED
                    && (form != Form.ANY || order.getOverwrite() || order.getByName())) {
                forms.put(entry.getId(), order.getForm());
                constraints.put(entry.getId(), entry.getConstraintsList());
            }
            report.addServicesBuilder()
                    .setId(entry.getId())
                    .setForm(forms.get(entry.getId()))
                    .addAllTasks(tasks(entry.getId()));
        }
        return report.build();
    }

    private void handOver(String node, HandOverRequest request) {
        boolean toMuster = request.getDirection() == HandOverRequest.Direction.TO_MUSTER;
        for (var name : request.getAhead() ? List.<String>of() : request.getVolumesList()) {
            if ((toMuster ? inDocker : inMuster).remove(name + "@" + node)) {
                assertThat(VolumeRecords.users(cluster.state(), List.of(name), node))
                        .as("users in Muster")
                        .isEmpty();
                (toMuster ? inMuster : inDocker).add(name + "@" + node);
            }
        }
    }
}
