package dev.muster.manager.control.stack;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackResponse;
import dev.muster.api.DeployRecord;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.RemoveStackRequest;
import dev.muster.api.RemoveStackResponse;
import dev.muster.api.RollBackStackRequest;
import dev.muster.api.RollBackStackResponse;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackAction;
import dev.muster.api.StackFile;
import dev.muster.api.StackHistoryRequest;
import dev.muster.api.StackHistoryResponse;
import dev.muster.api.StackSpec;
import dev.muster.api.label.LabelPlace;
import dev.muster.manager.consequence.OriginalFiles;
import dev.muster.manager.control.network.Networks;
import dev.muster.manager.control.payload.Payload;
import dev.muster.manager.control.payload.PayloadUse;
import dev.muster.manager.control.request.ChangeReport;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.request.UndoneChanges;
import dev.muster.manager.control.service.ConstraintCheck;
import dev.muster.manager.control.service.EncryptedContents;
import dev.muster.manager.control.service.GoneDigests;
import dev.muster.manager.control.service.ImagePins;
import dev.muster.manager.control.service.ServiceAdvice;
import dev.muster.manager.control.service.StoppedServices;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.manager.state.write.Writer;
import dev.muster.manager.storage.FailoverWarnings;
import dev.muster.manager.storage.VolumePolicies;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Stacks: all of a stack's objects are deployed, or removed, in one change. */
public final class Stacks {
    private final Transactions transactions;
    private final StackImages images;
    private final GoneDigests goneDigests;
    private final InstantSource clock;
    private final RandomGenerator random;

    public Stacks(Transactions transactions, ImagePins pins, InstantSource clock, RandomGenerator random) {
        this.transactions = transactions;
        this.images = new StackImages(pins);
        this.goneDigests = pins.goneDigests();
        this.clock = clock;
        this.random = random;
    }

    /** A deploy by hand. */
    public ApplyStackResponse apply(ApplyStackRequest request) {
        var response = apply(request, "", (_, _) -> {}).toBuilder();
        if (response.getActionsList().stream().anyMatch(action -> action.getAction() != StackAction.Action.UNCHANGED)) {
            UndoneChanges.ofStack(transactions.afterwards(), request.getStack().getNamespace())
                    .ifPresent(response::addWarnings);
        }
        return response.build();
    }

    /** The same for a commit, with an addition to the change set, which may also refuse the deploy by throwing. */
    public ApplyStackResponse apply(
            ApplyStackRequest request, String commit, BiConsumer<ClusterState, ChangeSetBuilder> addition) {
        var labelled =
                request.toBuilder().setStack(labelled(request.getStack())).build();
        StackCheck.check(labelled.getStack());
        var before = transactions.read();
        // An invalid stack is refused before registries are asked.
        transactions.inTurn(() ->
                plan(before, scratch(), labelled).decide(labelled.getStack().getServicesList(), labelled.getPrune()));
        if (request.getDryRun() && request.getPlanBuilds()) {
            return ApplyStackResponse.newBuilder()
                    .setBuildPlan(BuiltImages.plan(before, labelled.getStack()))
                    .build();
        }
        var decided = images.decide(before, BuiltImages.pinned(before, labelled));
        var report = new ChangeReport(request.getShowsConsequences(), request.getAcceptedList());
        var reporting = transactions.reportingTo(report);
        var plan = request.getDryRun()
                ? reporting.dryRun(
                        before,
                        this::scratch,
                        (state, changes) ->
                                plan(state, changes, labelled).decide(decided.services(), labelled.getPrune()))
                : reporting.commit("ApplyStack", (state, changes) -> {
                    var sources = StackRecords.keep(state, changes, labelled);
                    var done = plan(state, changes, labelled).decide(decided.services(), labelled.getPrune());
                    PlanIds.require(
                            state,
                            request.getPlanId(),
                            request.getStack().getNamespace(),
                            done.actions(),
                            decided.services());
                    addition.accept(state, changes);
                    var spec = labelled.getStack().toBuilder()
                            .clearSecrets()
                            .clearConfigs()
                            .clearRelativeBinds()
                            .clearServices()
                            .addAllServices(decided.services());
                    new DeployHistory(state, changes, spec.getNamespace())
                            .add(
                                    DeployRecord.newBuilder()
                                            .setSpec(spec)
                                            .setSources(sources)
                                            .setCommit(commit),
                                    done);
                    return done;
                });
        var response = ApplyStackResponse.newBuilder()
                .addAllActions(plan.actions())
                .addAllConsequences(report.consequences())
                .addAllWarnings(report.warnings())
                .addAllWarnings(decided.warnings())
                .addAllWarnings(plan.notes())
                .addAllWarnings(advice(before, labelled, decided.services()));
        if (request.getDryRun()) {
            response.setPlanId(
                    PlanIds.of(before, labelled.getStack().getNamespace(), plan.actions(), decided.services()));
        }
        return response.build();
    }

    /** What may not work as the files say, whether or not this deploy changes it. */
    private static List<String> advice(ClusterState state, ApplyStackRequest request, List<ServiceSpec> services) {
        var advice = new ArrayList<String>();
        services.forEach(spec -> advice.addAll(ConstraintCheck.unsupported(state, spec)));
        services.forEach(spec -> advice.addAll(ConstraintCheck.unmetInStack(state, spec, request.getDryRun())));
        advice.addAll(labelWarnings(request.getStack()));
        advice.addAll(RelativeBinds.warnings(state, request));
        advice.addAll(EncryptedContents.warnings(request.getStack()));
        services.forEach(spec -> advice.addAll(ServiceAdvice.of(state, spec, services)));
        services.stream()
                .flatMap(spec -> VolumePolicies.warnings(state, spec).stream())
                .distinct()
                .forEach(advice::add);
        services.forEach(spec -> advice.addAll(FailoverWarnings.of(state, spec)));
        services.forEach(spec -> state.serviceNamed(Names.of(spec))
                .flatMap(StoppedServices::note)
                .ifPresent(advice::add));
        for (var network : request.getStack().getNetworksList()) {
            if (state.networkNamed(network.getAnnotations().getName()).isEmpty()) {
                advice.addAll(Networks.warnings(state, network));
            }
        }
        return advice;
    }

    private static List<String> labelWarnings(StackSpec stack) {
        return Stream.of(
                        stack.getServicesList().stream().map(LabelPlace::warnings),
                        stack.getNetworksList().stream().map(one -> LabelPlace.NETWORK.warnings(one.getAnnotations())),
                        stack.getSecretsList().stream().map(one -> LabelPlace.SECRET.warnings(one.getAnnotations())),
                        stack.getConfigsList().stream().map(one -> LabelPlace.CONFIG.warnings(one.getAnnotations())),
                        stack.getClusterVolumesList().stream()
                                .map(one -> LabelPlace.CLUSTER_VOLUME.warnings(one.getAnnotations())))
                .flatMap(lists -> lists.flatMap(List::stream))
                .distinct()
                .toList();
    }

    /** The services with the images that a deploy would give them. Asks the registries. */
    public List<ServiceSpec> withImages(ClusterState state, ApplyStackRequest request) {
        return images.decide(state, BuiltImages.pinned(state, request)).services();
    }

    private StackPlan plan(ClusterState state, ChangeSetBuilder changes, ApplyStackRequest request) {
        return new StackPlan(
                state, changes, request.getStack(), request.getShowValues(), Optional.empty(), clock.instant(), random);
    }

    private ChangeSetBuilder scratch() {
        return new ChangeSetBuilder(clock.instant(), "ApplyStack");
    }

    /** Labels every object with its stack. Removing the stack relies on this label. */
    private static StackSpec labelled(StackSpec stack) {
        var namespace = stack.getNamespace();
        var labelled = stack.toBuilder();
        labelled.getNetworksBuilderList()
                .forEach(network -> network.getAnnotationsBuilder().putLabels(StackCheck.NAMESPACE_LABEL, namespace));
        labelled.getSecretsBuilderList()
                .forEach(secret -> secret.getAnnotationsBuilder().putLabels(StackCheck.NAMESPACE_LABEL, namespace));
        labelled.getConfigsBuilderList()
                .forEach(config -> config.getAnnotationsBuilder().putLabels(StackCheck.NAMESPACE_LABEL, namespace));
        labelled.getServicesBuilderList()
                .forEach(service -> service.getAnnotationsBuilder().putLabels(StackCheck.NAMESPACE_LABEL, namespace));
        return labelled.build();
    }

    public RemoveStackResponse remove(RemoveStackRequest request) {
        StackCheck.namespace(request.getNamespace());
        var response = RemoveStackResponse.newBuilder()
                .addAllOnlyCopies(OriginalFiles.lostByRemoval(transactions.read(), request.getNamespace()));
        if (request.getAskFirst() && response.getOnlyCopiesCount() > 0) {
            return response.build();
        }
        var report = new ChangeReport(request.getShowsConsequences());
        var actions = transactions.reportingTo(report).commit("RemoveStack", (state, changes) -> {
            var removed = new ArrayList<StackAction>();
            var kept = OriginalFiles.keptByRemoval(state, request.getNamespace());
            response.setKept(kept.orElse(""));
            if (kept.isEmpty()) {
                StackRecords.forget(state, changes, request.getNamespace());
            }
            StackCheck.within(
                    "nothing removed",
                    () -> removed.addAll(remove(state, changes, request.getNamespace(), kept.isPresent())));
            FollowedStacks.named(state, request.getNamespace()).ifPresent(followed -> {
                changes.delete(followed);
                removed.add(removed(Kind.KIND_FOLLOWED_STACK, followed.getId(), followed.getId()));
            });
            return removed;
        });
        return response.addAllActions(actions)
                .addAllConsequences(report.consequences())
                .build();
    }

    private static List<StackAction> remove(
            ClusterState state, ChangeSetBuilder changes, String namespace, boolean keepsPayloads) {
        var actions = new ArrayList<StackAction>();
        var leaving = new HashSet<String>();
        for (var service : state.services().values()) {
            var annotations = service.getSpec().getAnnotations();
            if (!service.getPendingDelete() && StackCheck.in(namespace, annotations)) {
                leaving.add(service.getId());
                changes.update(service.toBuilder().setPendingDelete(true).build());
                actions.add(removed(Kind.KIND_SERVICE, annotations.getName(), service.getId()));
            }
        }
        for (var objects : List.of(state.objects(Kind.KIND_SECRET), state.objects(Kind.KIND_CONFIG))) {
            for (var object : objects.values()) {
                var payload = new Payload(object);
                if (!keepsPayloads && StackCheck.in(namespace, payload.annotations())) {
                    PayloadUse.requireNone(state, payload, leaving);
                    changes.delete(object);
                    var name = payload.annotations().getName();
                    if (!Names.isEarlierVersion(name)) {
                        actions.add(removed(
                                payload.key().kind(), name, payload.key().id()));
                    }
                }
            }
        }
        for (var network : state.networks().values()) {
            var annotations = network.getSpec().getAnnotations();
            if (!network.getPendingDelete() && StackCheck.in(namespace, annotations)) {
                Networks.requireUnused(state, network, leaving);
                changes.update(network.toBuilder().setPendingDelete(true).build());
                actions.add(removed(Kind.KIND_NETWORK, annotations.getName(), network.getId()));
            }
        }
        return actions;
    }

    static StackAction removed(Kind kind, String name, String id) {
        return action(StackAction.Action.REMOVE, kind, name, id).build();
    }

    static StackAction.Builder action(StackAction.Action action, Kind kind, String name, String id) {
        return StackAction.newBuilder()
                .setAction(action)
                .setKind(kind)
                .setName(name)
                .setId(id);
    }

    public StackHistoryResponse history(StackHistoryRequest request) {
        StackCheck.namespace(request.getName());
        return StackHistoryResponse.newBuilder()
                .addAllDeploys(DeployHistory.shown(transactions.read(), request.getName(), clock.instant()))
                .build();
    }

    public RollBackStackResponse rollBack(RollBackStackRequest request) {
        StackCheck.namespace(request.getName());
        var before = transactions.read();
        // Who names a plan has seen its warnings.
        var gone = request.getPlanId().isEmpty()
                ? goneDigests.warnings(
                        before,
                        StackRollback.to(before, request.getName(), request.getTo())
                                .spec()
                                .getServicesList())
                : List.<String>of();
        Writer.Decision<RollBackStackResponse> decision = (state, changes) ->
                StackRollback.to(state, request.getName(), request.getTo()).decide(changes, request, random);
        var report = new ChangeReport(request.getShowsConsequences(), request.getAcceptedList());
        var reporting = transactions.reportingTo(report);
        var response = request.getDryRun()
                ? reporting.dryRun(before, this::scratch, decision)
                : reporting.commit("RollbackStack", decision);
        var plan = ApplyStackResponse.newBuilder()
                .addAllConsequences(report.consequences())
                .addAllWarnings(report.warnings())
                .addAllWarnings(gone);
        return response.toBuilder().setPlan(plan.mergeFrom(response.getPlan())).build();
    }

    /** Stores what a form has changed in the files, and in the services just before. */
    public void saveFiles(StoredStack read, List<StackFile> files, List<ServiceSpec> services) {
        transactions.commit("EditStackFile", (state, changes) -> {
            var sources = StackRecords.edit(state, changes, read.lastDeploy(), files, services);
            new DeployHistory(state, changes, sources.getId())
                    .addEdit(sources, services.stream().map(Names::of).toList());
            return sources;
        });
    }

    public StoredStack stored(String stack) {
        return new StoredStack(transactions.read(), stack);
    }
}
