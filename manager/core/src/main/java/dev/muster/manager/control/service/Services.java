package dev.muster.manager.control.service;

import dev.muster.api.Consequence;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.CreateServiceResponse;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.GetServiceResponse;
import dev.muster.api.Ids;
import dev.muster.api.ListServicesRequest;
import dev.muster.api.ListServicesResponse;
import dev.muster.api.Names;
import dev.muster.api.PauseUpdateRequest;
import dev.muster.api.PromoteServiceRequest;
import dev.muster.api.PullOptions;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.RemoveServiceResponse;
import dev.muster.api.RunJobRequest;
import dev.muster.api.Service;
import dev.muster.api.ServiceHistoryRequest;
import dev.muster.api.ServiceHistoryResponse;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StartServiceRequest;
import dev.muster.api.StopServiceRequest;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.UpdateServiceRequest.AuthFrom;
import dev.muster.api.UpdateServiceResponse;
import dev.muster.api.check.ServiceSpecCheck;
import dev.muster.api.service.GeneratedNames;
import dev.muster.api.service.Replicas;
import dev.muster.manager.consequence.Consequences;
import dev.muster.manager.control.request.ChangeReport;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Filters;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Redaction;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.request.VersionCheck;
import dev.muster.manager.control.route.RouteAdmission;
import dev.muster.manager.service.dependency.Dependencies;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.Counts;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Creates, inspects, updates, rolls back and removes services. */
public final class Services {
    private static final Set<String> FILTERS = Set.of("id", "name", "label", "mode", "runtime");
    private static final Set<String> MODES = Set.of("replicated", "global", "replicated-job", "global-job");
    private static final Set<String> RUNTIMES = Set.of("container", "plugin");

    private final Transactions transactions;
    private final ImagePins pins;
    private final InstantSource clock;
    private final RandomGenerator random;

    public Services(Transactions transactions, ImagePins pins, InstantSource clock, RandomGenerator random) {
        this.transactions = transactions;
        this.pins = pins;
        this.clock = clock;
        this.random = random;
    }

    public CreateServiceResponse create(CreateServiceRequest request) {
        var change = prepare(request);
        var written = change.write();
        return CreateServiceResponse.newBuilder()
                .setService(stored(written))
                .addAllWarnings(change.warnings(transactions.afterwards(), written))
                .addAllConsequences(change.consequences())
                .build();
    }

    public PreparedChange prepare(CreateServiceRequest request) {
        var authorized = withAuth(request.getSpec(), request.getRegistryAuth());
        // An invalid request is refused before a registry is asked.
        var before = transactions.read();
        var named = named(before, authorized);
        transactions.inTurn(() -> {
            ControlFailure.check(() -> ServiceSpecCheck.check(named));
            return check(before, named, "");
        });

        var pinned = pins.decide(authorized, Optional.empty(), request.getResolveImage(), request.getRegistryAuth());
        var id = Ids.create(random);
        return new PreparedChange(
                transactions,
                new ChangeReport(request.getShowsConsequences(), request.getAcceptedList()),
                clock,
                "CreateService",
                before,
                PreparedChange.requestWarnings(before, named, pinned.warning()),
                (state, changes) -> {
                    // Another service may have taken the first name while the registry was asked.
                    var spec = check(state, named(state, pinned.spec()), "");
                    var change = SpecChange.created(state, id, spec, clock.instant());
                    return put(state, changes, change);
                });
    }

    /** The spec with a name that is free, if it came without one. */
    private ServiceSpec named(ClusterState state, ServiceSpec spec) {
        if (!Names.of(spec).isEmpty()) {
            return spec;
        }
        var named = spec.toBuilder();
        named.getAnnotationsBuilder()
                .setName(GeneratedNames.free(name -> state.serviceNamed(name).isPresent(), random));
        return named.build();
    }

    /**
     * The spec with its references resolved, if such a service is allowed. {@code id} is the service's id if it already
     * exists.
     */
    private ServiceSpec check(ClusterState state, ServiceSpec spec, String id) {
        var name = Names.of(spec);
        if (state.serviceNamed(name).filter(taken -> !taken.getId().equals(id)).isPresent()) {
            throw ControlFailure.exists("name conflicts with an existing object: service " + name + " already exists");
        }
        var admission = ServiceAdmission.beside(state);
        var resolved = admission.references().resolve(MigratedMounts.kept(state, AutoscaledCount.kept(state, spec)));
        var stored = state.service(id);
        new RouteAdmission(state, List.of(), Set.of(id), clock.instant()).require(List.of(resolved));
        admission.require(resolved, stored);
        DependencyCheck.beside(state).require(resolved, stored.map(Service::getSpec));
        return resolved;
    }

    /** Puts the service, and its revision if there is a new one, into the change set. */
    public static Service put(ClusterState state, ChangeSetBuilder changes, SpecChange change) {
        var recorded = ServiceHistory.recorded(state, changes, change);
        boolean repeated = state.service(change.service().getId())
                .filter(stored ->
                        Replicas.sameSpec(stored.getSpec(), change.service().getSpec()))
                .isPresent();
        // The version of the whole state, not of the service: a client may have read an earlier service of the same
        // name.
        var service = StoppedServices.withoutUpdate(recorded.service()).toBuilder()
                .setSpecChangedAfter(state.version())
                .setSpecRepeatedAfter(repeated ? state.version() : 0)
                .build();
        CanaryRules.requireStableTasksReachable(service);
        DependencyCheck.rely(
                state, service.getSpec(), state.service(service.getId()).map(Service::getSpec), changes);
        PredefinedUse.store(state, changes, service.getSpec());
        recorded.revision().ifPresent(changes::create);
        changes.createOrUpdate(service);
        return service;
    }

    public GetServiceResponse get(GetServiceRequest request) {
        var state = transactions.read();
        var service = Lookup.service(state, request.getId());
        return GetServiceResponse.newBuilder()
                .setService(shown(state, service))
                .setCounts(Counts.of(state, service))
                .setMatchesNoNode(Dependencies.matchesNoNode(state, service))
                .build();
    }

    public ListServicesResponse list(ListServicesRequest request) {
        var filters = Filters.of(request.getFiltersList(), FILTERS);
        var state = transactions.read();
        var response = ListServicesResponse.newBuilder();
        for (var service : filters.withId(state.services())) {
            var annotations = service.getSpec().getAnnotations();
            if (!service.getPendingDelete()
                    && filters.namePrefix("name", annotations.getName())
                    && filters.labels("label", annotations.getLabelsMap())
                    && filters.word("mode", Replicas.mode(service.getSpec()), MODES)
                    && filters.word("runtime", "container", RUNTIMES)) {
                response.addServices(shown(state, service));
                response.putCounts(service.getId(), Counts.of(state, service));
            }
        }
        return response.build();
    }

    private static Service shown(ClusterState state, Service service) {
        return StoppedServices.shown(Jobs.shown(PausedUpdates.explained(state, Redaction.shown(service))));
    }

    public UpdateServiceResponse update(UpdateServiceRequest request) {
        var change = prepare(request);
        var written = change.write();
        return updated(written)
                .addAllWarnings(change.warnings(transactions.afterwards(), written))
                .addAllConsequences(change.consequences())
                .build();
    }

    public PreparedChange prepare(UpdateServiceRequest request) {
        if (request.getRollback()) {
            return prepareRollback(request);
        }
        var read = transactions.read();
        var before = Lookup.service(read, request.getId());
        checkUpdate(before, request);
        ControlFailure.check(() -> ServiceSpecCheck.checkChange(request.getSpec(), Optional.of(before.getSpec())));
        var authorized = withKeptAuth(before, request);
        var pinned =
                pins.decide(authorized, Optional.of(before.getSpec()), request.getResolveImage(), auth(authorized));
        var warnings = PreparedChange.requestWarnings(read, authorized, pinned.warning());
        var report = new ChangeReport(request.getShowsConsequences(), request.getAcceptedList());
        return new PreparedChange(transactions, report, clock, "UpdateService", read, warnings, (state, changes) -> {
            var service = Lookup.service(state, before.getId());
            checkUpdate(service, request);
            var resolved = check(state, pinned.spec(), service.getId());
            if (AutoscaledCount.wouldRepeatPreStart(service, request.getSpec(), resolved)) {
                return service;
            }
            Dependents.update(state, changes, service, resolved, clock.instant());
            return put(state, changes, changed(state, service, resolved, clock.instant()));
        });
    }

    /** What a change of all these services would mean. Changes nothing. */
    public List<Consequence> consequences(List<String> ids, Consequences.OfServices change) {
        var state = transactions.read();
        return change.of(
                state,
                ids.stream().distinct().map(id -> Lookup.service(state, id)).toList());
    }

    public ReachingServices reaching() {
        return new ReachingServices(transactions.read());
    }

    public static SpecChange changed(ClusterState state, Service service, ServiceSpec spec, Instant now) {
        return SpecChange.requested(service, () -> state.tasksByService(service.getId()), spec, now);
    }

    /** The update starts no more slots. Slots in progress are finished. */
    public UpdateServiceResponse pauseUpdate(PauseUpdateRequest request) {
        var written = transactions.write("PauseUpdate", Service.class, (state, changes) -> {
            var paused = PausedUpdates.onRequest(Lookup.service(state, request.getId()));
            changes.update(paused);
            return paused;
        });
        return UpdateServiceResponse.newBuilder().setService(stored(written)).build();
    }

    public UpdateServiceResponse promote(PromoteServiceRequest request) {
        var written = transactions.write("PromoteService", Service.class, (state, changes) -> {
            var promoted = CanaryRules.promoted(Lookup.service(state, request.getId()), request, clock.instant());
            changes.update(promoted);
            return promoted;
        });
        return updated(written).build();
    }

    public UpdateServiceResponse stop(StopServiceRequest request) {
        var written = transactions.write(
                "StopService",
                Service.class,
                (state, changes) -> StoppedServices.stop(Lookup.service(state, request.getId()), changes));
        return UpdateServiceResponse.newBuilder().setService(stored(written)).build();
    }

    public UpdateServiceResponse run(RunJobRequest request) {
        var written = transactions.write(
                "RunJob",
                Service.class,
                (state, changes) -> Jobs.run(state, Lookup.service(state, request.getId()), changes));
        return UpdateServiceResponse.newBuilder()
                .setService(Redaction.shown(written))
                .build();
    }

    public UpdateServiceResponse start(StartServiceRequest request) {
        var report = new ChangeReport(request.getShowsConsequences(), request.getAcceptedList());
        var written = transactions
                .reportingTo(report)
                .write(
                        "StartService",
                        Service.class,
                        (state, changes) -> StoppedServices.start(
                                state, Lookup.service(state, request.getId()), request.getForce(), changes));
        return UpdateServiceResponse.newBuilder()
                .setService(stored(written))
                .addAllConsequences(report.consequences())
                .build();
    }

    private PreparedChange prepareRollback(UpdateServiceRequest request) {
        var read = transactions.read();
        var target = rolledBack(read, request).service().getSpec();
        var warnings = new ArrayList<>(pins.goneDigests().warnings(read, List.of(target)));
        warnings.addAll(ServiceRollback.of(read, request).warnings(target));
        pins.sharedNote(target).ifPresent(warnings::add);
        return new PreparedChange(
                transactions,
                new ChangeReport(request.getShowsConsequences(), request.getAcceptedList()),
                clock,
                "RollbackService",
                read,
                warnings,
                (state, changes) -> {
                    var change = rolledBack(state, request);
                    var service = Lookup.service(state, request.getId());
                    Dependents.update(state, changes, service, change.service().getSpec(), clock.instant());
                    return put(state, changes, change);
                });
    }

    private UpdateServiceResponse.Builder updated(Service written) {
        var response = UpdateServiceResponse.newBuilder().setService(stored(written));
        StoppedServices.note(written).ifPresent(response::addWarnings);
        return response;
    }

    private SpecChange rolledBack(ClusterState state, UpdateServiceRequest request) {
        var rollback = ServiceRollback.of(state, request);
        return rollback.change(spec -> check(state, spec, rollback.service().getId()), clock.instant());
    }

    /** The revisions that are kept, with their differences. */
    public ServiceHistoryResponse history(ServiceHistoryRequest request) {
        var state = transactions.read();
        var service = Lookup.service(state, request.getId());
        return ServiceHistoryResponse.newBuilder()
                .addAllVersions(ServiceHistory.of(state, service, request.getShowValues()))
                .build();
    }

    private static void checkUpdate(Service service, UpdateServiceRequest request) {
        VersionCheck.require(request.getVersion(), service.getMeta(), service.getSpecChangedAfter());
        var spec = request.getSpec();
        if (!Names.of(spec).equals(Names.of(service))) {
            throw ControlFailure.unimplemented("renaming services is not supported");
        }
        if (!Replicas.mode(spec).equals(Replicas.mode(service.getSpec()))) {
            throw ControlFailure.unimplemented("service mode change is not allowed");
        }
    }

    public RemoveServiceResponse remove(RemoveServiceRequest request) {
        var report = new ChangeReport(request.getShowsConsequences());
        transactions
                .reportingTo(report)
                .commit(
                        "RemoveService",
                        (state, changes) ->
                                ServiceRemoval.decide(state, changes, Lookup.service(state, request.getId())));
        return RemoveServiceResponse.newBuilder()
                .addAllConsequences(report.consequences())
                .build();
    }

    public static ServiceSpec withAuth(ServiceSpec spec, String registryAuth) {
        if (registryAuth.isEmpty()) {
            return spec;
        }
        var authorized = spec.toBuilder();
        authorized
                .getTaskBuilder()
                .getContainerBuilder()
                .setPull(PullOptions.newBuilder().setRegistryAuth(registryAuth));
        return authorized.build();
    }

    /**
     * Credentials are never shown, so a client that sends a spec back cannot know them. They stay unless the request
     * has new ones.
     */
    private static ServiceSpec withKeptAuth(Service service, UpdateServiceRequest request) {
        if (!request.getRegistryAuth().isEmpty()
                || request.getSpec().getTask().getContainer().hasPull()) {
            return withAuth(request.getSpec(), request.getRegistryAuth());
        }
        if (request.getRegistryAuthFrom() == AuthFrom.PREVIOUS_SPEC) {
            if (!service.hasPreviousSpec()) {
                throw ControlFailure.precondition(
                        "service " + request.getId() + " does not have a previous spec to take credentials from");
            }
            return withAuth(request.getSpec(), auth(service.getPreviousSpec()));
        }
        return withAuth(request.getSpec(), auth(service.getSpec()));
    }

    public static String auth(ServiceSpec spec) {
        return spec.getTask().getContainer().getPull().getRegistryAuth();
    }

    /** The service as currently stored, or as it was written if it has been removed since. */
    private Service stored(Service written) {
        return Redaction.shown(
                transactions.afterwards().service(written.getId()).orElse(written));
    }
}
