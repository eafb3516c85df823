package dev.muster.manager.control.stack;

import dev.muster.api.ClusterVolumeSpec;
import dev.muster.api.FieldChange;
import dev.muster.api.Ids;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Network;
import dev.muster.api.NetworkSpec;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackAction;
import dev.muster.api.StackSpec;
import dev.muster.api.label.LabelPlace;
import dev.muster.api.service.Hooks;
import dev.muster.api.service.Replicas;
import dev.muster.api.service.UpdateMessages;
import dev.muster.manager.control.network.Networks;
import dev.muster.manager.control.payload.Payload;
import dev.muster.manager.control.payload.PayloadVersions;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.route.RouteAdmission;
import dev.muster.manager.control.service.AutoscaledCount;
import dev.muster.manager.control.service.DependencyCheck;
import dev.muster.manager.control.service.Dependents;
import dev.muster.manager.control.service.EarlierContent;
import dev.muster.manager.control.service.MigratedMounts;
import dev.muster.manager.control.service.References;
import dev.muster.manager.control.service.ServiceAdmission;
import dev.muster.manager.control.service.Services;
import dev.muster.manager.control.service.UsedPayload;
import dev.muster.manager.control.storage.ClusterVolumeRequests;
import dev.muster.manager.service.revision.Rejections;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.state.object.StoredObjects;
import dev.muster.manager.text.difference.Differences;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One deploy of a stack on one state: compares the stack file with the stored objects, and puts every difference into
 * one change set. Objects that already match are left alone. One thread, used once.
 */
final class StackPlan {
    private final ClusterState state;
    private final ChangeSetBuilder changes;
    private final StackSpec stack;
    private final Instant now;
    private final RandomGenerator random;
    private final List<StackAction> actions = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<Network> newNetworks = new ArrayList<>();
    private final PayloadVersions versions;
    private final Dependents dependents;
    private final StackOwnership ownership;

    /** The services after the deploy, as decided so far, by id. Their ports must not conflict. */
    private final Map<String, Service> staying;

    private final Differences differences;
    private final ServiceActions serviceActions;
    private final Optional<StackRollback> rollback;
    private final List<Service> deployed = new ArrayList<>();

    /**
     * @param actions in the order in which people expect them to be carried out
     * @param notes effects that the user may not expect
     * @param services the stack's, as the deploy leaves them
     */
    record Decided(List<StackAction> actions, List<String> notes, List<Service> services) {}

    /** @param showsValues whether to show values that may be passwords */
    StackPlan(
            ClusterState state,
            ChangeSetBuilder changes,
            StackSpec stack,
            boolean showsValues,
            Optional<StackRollback> rollback,
            Instant now,
            RandomGenerator random) {
        this.state = state;
        this.changes = changes;
        this.stack = stack;
        this.rollback = rollback;
        this.now = now;
        this.random = random;
        this.versions = new PayloadVersions(state, changes);
        this.dependents = new Dependents(state);
        this.ownership = new StackOwnership(state, stack);
        this.staying = new TreeMap<>(state.services());
        this.differences = new Differences(this::networkName, this::payloadVersion, showsValues);
        this.serviceActions = new ServiceActions(state, differences);
    }

    private String payloadVersion(String id) {
        return Stream.concat(versions.secrets().stream(), versions.configs().stream())
                .filter(payload -> StoredObjects.key(payload).id().equals(id))
                .map(UsedPayload::version)
                .findFirst()
                .orElseGet(() -> UsedPayload.version(state, id));
    }

    private String networkName(String id) {
        return Stream.concat(newNetworks.stream(), state.network(id).stream())
                .filter(network -> network.getId().equals(id))
                .map(Names::of)
                .findFirst()
                .orElse(id);
    }

    /**
     * Puts the necessary changes into the change set, and returns their description.
     *
     * @param services the stack's services, with their final credentials and images
     * @param prune whether to remove objects that the stack no longer names
     */
    Decided decide(Collection<ServiceSpec> services, boolean prune) {
        StackCheck.externals(state, stack);
        notes.addAll(ownership.ownExternals());
        notes.addAll(StackVolumes.check(state, stack.getNamespace(), services));
        notes.addAll(StackVolumes.sharers(state, stack.getNamespace(), services, prune));
        if (prune) {
            pruneServices();
        }
        stack.getNetworksList().forEach(this::network);
        stack.getSecretsList().forEach(secret -> payload(Payload.of(Ids.create(random), secret)));
        stack.getConfigsList().forEach(config -> payload(Payload.of(Ids.create(random), config)));
        stack.getClusterVolumesList().forEach(this::clusterVolume);
        // A service of the stack holds no port until it is processed, so that two services can swap their ports.
        for (var spec : services) {
            state.serviceNamed(Names.of(spec)).ifPresent(stored -> {
                ownership.require(stored);
                staying.remove(stored.getId());
            });
        }
        var leaving = state.services().keySet().stream()
                .filter(id -> !staying.containsKey(id))
                .collect(Collectors.toSet());
        new RouteAdmission(state, versions.secrets(), leaving, now).require(services);
        DependencyOrder.of(services).forEach(this::service);
        followers(services);
        dependencies(services);
        if (prune) {
            // Done last, because only now is it known which objects the services use.
            var leftovers = new StackPrune(state, changes, stack, staying.values(), this::mayRemove);
            actions.addAll(leftovers.decide());
            notes.addAll(leftovers.kept());
        }
        return new Decided(
                actions,
                notes,
                deployed.stream()
                        .filter(service -> ownership.owns(service.getSpec().getAnnotations()))
                        .toList());
    }

    private boolean mayRemove(String name) {
        return rollback.map(back -> back.removes(name)).orElse(true);
    }

    private void pruneServices() {
        for (var service : state.services().values()) {
            var name = Names.of(service);
            if (!service.getPendingDelete()
                    && mayRemove(name)
                    && StackCheck.in(stack.getNamespace(), service.getSpec().getAnnotations())
                    && stack.getServicesList().stream()
                            .noneMatch(spec -> Names.of(spec).equalsIgnoreCase(name))) {
                var leaving = service.toBuilder().setPendingDelete(true).build();
                changes.update(leaving);
                staying.remove(service.getId());
                actions.add(serviceActions.of(StackAction.Action.REMOVE, leaving));
            }
        }
    }

    /** An existing network stays unchanged, because its addresses are in use. */
    private void network(NetworkSpec spec) {
        var name = spec.getAnnotations().getName();
        var stored = state.networkNamed(name);
        if (stored.isPresent()) {
            if (!ownership.owns(stored.get().getSpec().getAnnotations())) {
                notes.add(ownership.share(stored.get()));
            } else if (stored.get().getRetired()) {
                changes.update(stored.get().toBuilder().clearRetired().build());
            }
            var different = differences.between(stored.get().getSpec(), spec).stream()
                    .map(FieldChange::getField)
                    .collect(Collectors.joining(", "));
            if (!different.isEmpty()) {
                notes.add("network " + name + " is not updated, although the stack files have a different " + different
                        + ": networks cannot be changed. Give it another name, or remove it first");
            }
            act(
                    StackAction.Action.UNCHANGED,
                    Kind.KIND_NETWORK,
                    name,
                    stored.get().getId());
            return;
        }
        StackCheck.within("network " + name, () -> {
            ControlFailure.check(
                    LabelPlace.NETWORK.refusal(spec.getAnnotations().getLabelsMap()));
            var network = Networks.created(state, Ids.create(random), spec);
            newNetworks.add(network);
            changes.create(network);
            act(StackAction.Action.CREATE, Kind.KIND_NETWORK, name, network.getId());
        });
    }

    /** An existing volume stays unchanged, and no deploy removes one. */
    private void clusterVolume(ClusterVolumeSpec spec) {
        var name = spec.getAnnotations().getName();
        var volume = ClusterVolumeRequests.ensure(state, changes, spec);
        notes.addAll(StackVolumes.check(stack.getNamespace(), volume.getSpec(), spec));
        boolean exists = state.clusterVolumes().containsKey(name);
        act(exists ? StackAction.Action.UNCHANGED : StackAction.Action.CREATE, Kind.KIND_CLUSTER_VOLUME, name, name);
    }

    private void payload(Payload wanted) {
        var kind = wanted.key().kind();
        var name = wanted.annotations().getName();
        var stored = state.idNamed(kind, name)
                .flatMap(id -> state.object(new ObjectKey(kind, id)))
                .map(Payload::new)
                .orElse(null);
        StackCheck.within(
                ObjectKey.word(kind) + " " + name,
                () -> wanted.requireLabels(
                        stored == null ? Map.of() : stored.annotations().getLabelsMap()));
        if (stored == null) {
            var created = versions.create(wanted);
            act(StackAction.Action.CREATE, kind, name, created.key().id());
            return;
        }
        if (!ownership.owns(stored.annotations())) {
            notes.add(ownership.share(stored, wanted));
            act(StackAction.Action.UNCHANGED, kind, name, stored.key().id());
            return;
        }
        var current = versions.put(stored, wanted);
        var action = Stacks.action(
                StackAction.Action.UNCHANGED, kind, name, current.key().id());
        if (!stored.equals(current)) {
            action.setAction(StackAction.Action.UPDATE)
                    .addAllChanges(differences.between(stored.spec(), current.spec()));
        }
        actions.add(action.build());
    }

    /**
     * Updates services outside the file (of other stacks, or dropped from this one): they get the new secrets and
     * configs too, or restart with their dependencies in the stack.
     */
    private void followers(Collection<ServiceSpec> services) {
        var done = services.stream().map(spec -> Names.key(Names.of(spec))).collect(Collectors.toSet());
        var followers = new ArrayList<>(versions.followers());
        dependents.all().forEach(service -> followers.add(service.getSpec()));
        for (var spec : followers) {
            var name = Names.of(spec);
            boolean stays = state.idNamed(Kind.KIND_SERVICE, name)
                    .filter(staying::containsKey)
                    .isPresent();
            if (stays && rollback.filter(back -> back.leaves(name)).isEmpty() && done.add(Names.key(name))) {
                service(spec);
            }
        }
    }

    private void dependencies(Collection<ServiceSpec> services) {
        if (services.stream().allMatch(spec -> spec.getDependenciesCount() == 0)) {
            return;
        }
        var check = DependencyCheck.among(staying.values());
        for (var spec : services) {
            var name = Names.of(spec);
            StackCheck.within(
                    "service " + name,
                    () -> check.require(spec, state.serviceNamed(name).map(Service::getSpec)));
        }
    }

    private void service(ServiceSpec spec) {
        var name = Names.of(spec);
        StackCheck.within("service " + name, () -> {
            var references = References.to(state).before(newNetworks, versions.secrets(), versions.configs());
            var resolved = references.resolve(MigratedMounts.kept(state, AutoscaledCount.kept(state, spec)));
            notes.addAll(MigratedMounts.warnings(state, spec));
            AutoscaledCount.warning(state, spec).ifPresent(notes::add);
            AutoscaledCount.unreachableAim(state, spec).ifPresent(notes::add);
            var stored = state.serviceNamed(name);
            new ServiceAdmission(state, staying.values(), references, hasIngress()).require(resolved, stored);
            if (stored.isEmpty()) {
                var change = SpecChange.created(state, Ids.create(random), resolved, now);
                var created = Services.put(
                        state,
                        changes,
                        rollback.map(back -> back.created(change)).orElse(change));
                deployed.add(created);
                staying.put(created.getId(), created);
                actions.add(serviceActions.of(StackAction.Action.CREATE, created));
            } else {
                update(stored.get(), resolved);
            }
        });
    }

    private boolean hasIngress() {
        return state.selections().ingress().isPresent()
                || newNetworks.stream().anyMatch(network -> network.getSpec().getIngress());
    }

    private void update(Service stored, ServiceSpec spec) {
        if (!Replicas.mode(spec).equals(Replicas.mode(stored.getSpec()))) {
            throw ControlFailure.unimplemented("service mode change is not allowed");
        }
        // A forced restart is not part of the file. A new deploy must keep the counter, or the tasks would restart
        // again.
        var forced = spec.toBuilder();
        forced.getTaskBuilder().setForceUpdate(stored.getSpec().getTask().getForceUpdate());
        var wanted = dependents.renewed(forced.build());
        dependents.updated(stored.getSpec(), wanted);
        var next = stored.toBuilder().setSpec(wanted);
        if (!wanted.getEndpoint().equals(stored.getSpec().getEndpoint())) {
            next.clearEndpoint();
        }
        staying.put(stored.getId(), next.build());
        // From now on, the result of the deploy says whether an earlier rollback is still a problem.
        var closed = Rejections.closed(stored);
        if (isSame(stored, wanted) && (!paused(stored) || rollback.isPresent())) {
            if (Rejections.open(stored).isPresent()) {
                changes.update(closed);
            }
            deployed.add(stored);
            actions.add(serviceActions.of(StackAction.Action.UNCHANGED, stored));
            return;
        }
        var change = rollback.flatMap(back -> back.change(closed, wanted, now))
                .orElseGet(() -> Services.changed(state, closed, wanted, now));
        var changed = Services.put(state, changes, change);
        notes.addAll(EarlierContent.rejected(state, stored, wanted));
        deployed.add(changed);
        actions.add(serviceActions.of(StackAction.Action.UPDATE, changed));
    }

    /** Docker spells out other defaults than a stack file. Storing the file's would run a migrated job again. */
    private boolean isSame(Service stored, ServiceSpec wanted) {
        return Replicas.sameSpec(wanted, stored.getSpec())
                || (stored.getFromSwarm()
                        && stored.getRevision() == 1
                        && Services.auth(wanted).equals(Services.auth(stored.getSpec()))
                        && differences.between(stored.getSpec(), wanted).isEmpty());
    }

    /** Deploying again resumes a paused update, and tries a failed pre_start again. */
    private static boolean paused(Service service) {
        return UpdateMessages.isPaused(service.getUpdateStatus()) || Hooks.hasFailed(service);
    }

    private void act(StackAction.Action action, Kind kind, String name, String id) {
        actions.add(Stacks.action(action, kind, name, id).build());
    }
}
