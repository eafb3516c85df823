package dev.muster.manager.consequence;

import dev.muster.api.Consequence;
import dev.muster.api.DataPlace;
import dev.muster.api.Kind;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Node;
import dev.muster.api.Service;
import dev.muster.api.Timestamps;
import dev.muster.api.image.ImageReference;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.Replicas;
import dev.muster.api.volume.ServiceMounts;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.service.volume.DataMount;
import dev.muster.manager.service.volume.DataPlaces;
import dev.muster.manager.service.volume.GlobalWriters;
import dev.muster.manager.service.volume.ReplicaIdentity;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.NodeName;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.manager.text.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Which data gets a writer beside its only one: a further replica, a canary, a task on another node, or the same program as
 * another service. Pure. */
record SecondWriters(ClusterState before, ClusterState after, ServiceChange change, Instant now) {
    /** Bounds the work for one mount, also if thousands of services name the same data. */
    private static final int MAX_OTHERS = 64;

    /** Docker's client sends a file service by service. What it has created this recently is from the same file. */
    private static final Duration ONE_DEPLOY = Duration.ofSeconds(5);

    List<Consequence> list() {
        if (change.removes()) {
            return List.of();
        }
        return DataMount.of(SpecChange.revision(change.after()), 1).stream()
                .filter(data -> !data.isScratch()
                        && !data.allowsSeveralWriters(change.after().getSpec()))
                .flatMap(data -> ofOwnTasks(data).or(() -> ofOtherNodes(data)).or(() -> ofOtherService(data)).stream()
                        .map(text -> change.refused(
                                change.loss(Consequence.Type.SECOND_WRITER, data.name(), text), way(data))))
                .toList();
    }

    private Optional<String> ofOwnTasks(DataMount data) {
        var spec = change.after().getSpec();
        boolean canaries = Canaries.isOpen(change.after()) && !Canaries.isOpen(change.before());
        // Numbered replicas are meant to have data of their own, which they have on different nodes.
        boolean apart = data.isOfSlot()
                || (ReplicaIdentity.has(spec.getTask())
                        && spec.getTask().getPlacement().getMaxReplicas() == 1);
        if (change.creates() || !(canaries || (ServiceMounts.mayHaveSeveralTasks(spec) && !apart))) {
            return Optional.empty();
        }
        var second = (canaries ? "a canary of " : "a second task of ") + change.name();
        return onlyWriter(change.before(), data.name()).map(node -> {
            if (ServiceMounts.isKept(data.mount())) {
                return second + " would start with nothing in " + data.mount().getTarget()
                        + ", and so would each later one. Its data is in " + data.title();
            }
            return second + " would write to " + data.title() + " beside the first"
                    + (node.isEmpty()
                            ? ""
                            : " on " + NodeName.of(before, node) + ", or start without that data on another node");
        });
    }

    /** A global service whose constraints allow one node has a single task, like any other service. */
    private Optional<String> ofOtherNodes(DataMount data) {
        if (change.creates() || !change.after().getSpec().hasGlobal()) {
            return Optional.empty();
        }
        var matched = matching(before, change.before());
        var are = matching(after, change.after());
        if (matched.equals(are)) {
            return Optional.empty();
        }
        var were = matched.stream()
                .filter(id -> !GlobalWriters.waitsOn(before, change.before(), id))
                .limit(2)
                .toList();
        if (were.size() > 1) {
            return Optional.empty();
        }
        return onlyWriter(change.before(), data.name()).flatMap(node -> {
            var home = were.isEmpty() ? node : were.getFirst();
            var others = are.stream()
                    .filter(id -> !id.equals(home))
                    .map(id -> NodeName.of(before, id))
                    .toList();
            if (others.isEmpty() || (node.isEmpty() && are.size() == 1)) {
                return Optional.empty();
            }
            return Optional.of(change.name() + " would start on " + Words.few(others)
                    + (node.isEmpty() ? ", as a further writer to " : ", without its data in ") + data.title());
        });
    }

    private static List<String> matching(ClusterState state, Service service) {
        return GlobalWriters.nodes(state, service).map(Node::getId).toList();
    }

    private Optional<String> ofOtherService(DataMount data) {
        if (!change.creates()
                && DataMount.of(SpecChange.revision(change.before()), 1).stream()
                        .anyMatch(had -> had.name().equals(data.name()))) {
            return Optional.empty();
        }
        return Stream.concat(
                        after.servicesUsing(new ObjectKey(Kind.KIND_VOLUME, data.name())).keySet().stream(),
                        DataPlaces.named(before, data.name()).map(DataPlace::getServiceId))
                .limit(MAX_OTHERS)
                .filter(id -> !id.equals(change.id()))
                .flatMap(id -> after.service(id).stream())
                .filter(other -> !other.getPendingDelete()
                        && !other.hasStopped()
                        && (other.getSpec().hasGlobal()
                                ? matching(before, other).size() == 1
                                : Replicas.isReplicated(other.getSpec()) && Replicas.of(other.getSpec()) > 0))
                .filter(other -> runsTheSame(other, data) && !isOfSameDeploy(other))
                .filter(other -> onlyWriter(other, data.name())
                        .filter(node -> node.isEmpty()
                                || matching(after, change.after()).contains(node))
                        .isPresent())
                .findFirst()
                .map(other -> change.name() + " would write to " + data.title() + " beside " + Names.of(other)
                        + ", which runs the same program on it"
                        + (isInSameStack(other)
                                ? ". If it only gets a new name, remove the old one from the file, and deploy with --prune"
                                : ""));
    }

    private boolean isOfSameDeploy(Service other) {
        return before.service(other.getId()).isEmpty()
                || (isInSameStack(other)
                        && Timestamps.instant(other.getMeta().getCreatedAt())
                                .plus(ONE_DEPLOY)
                                .isAfter(now));
    }

    private boolean isInSameStack(Service other) {
        var stack = StackDeploys.stackOf(other);
        return !stack.isEmpty() && stack.equals(StackDeploys.stackOf(change.after()));
    }

    private boolean runsTheSame(Service other, DataMount data) {
        return program(other).equals(program(change.after()))
                && DataMount.of(SpecChange.revision(other), 1).stream().anyMatch(data::isAtPlaceOf);
    }

    /** Other spellings of a program are known only on a node: see {@link RivalWriters}. */
    private static List<Object> program(Service service) {
        var container = service.getSpec().getTask().getContainer();
        return List.of(
                ImageReference.nameOf(container.getImage()), container.getCommandList(), container.getArgsList());
    }

    /** Where the data is, as in {@link Ownership#where}, if the service has one task, which has run on it. */
    private Optional<String> onlyWriter(Service service, String name) {
        return DataMount.of(SpecChange.revision(service), 1).stream()
                .filter(data -> data.name().equals(name)
                        && data.hasSingleWriter(service.getSpec())
                        && !service.getCreatedWithSeveral())
                .flatMap(data -> Ownership.where(before, service, data).stream())
                .findFirst();
    }

    private String way(DataMount data) {
        if (ofOtherNodes(data).isPresent()) {
            return "Each node has its own data for a global service. Keep it on its node, or use a replicated service, whose volumes can move";
        }
        if (ServiceMounts.isKept(data.mount())) {
            return "Several tasks can share only a named volume";
        }
        return "If it only reads there, mount it read-only. If its program is made for several writers, give the "
                + (data.mount().getType() == Mount.Type.BIND ? "service" : "volume or the service") + " the label "
                + VolumeLabels.WRITERS.key() + "=several";
    }
}
