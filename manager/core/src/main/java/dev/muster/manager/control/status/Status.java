package dev.muster.manager.control.status;

import dev.muster.api.DismissProblemRequest;
import dev.muster.api.DismissProblemResponse;
import dev.muster.api.GetHealthRequest;
import dev.muster.api.GetHealthResponse;
import dev.muster.api.HealthProblem;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.ListServicesRequest;
import dev.muster.api.ListServicesResponse;
import dev.muster.api.Migration;
import dev.muster.api.Service;
import dev.muster.manager.address.AddressStatuses;
import dev.muster.manager.consequence.UnseenLosses;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.monitoring.health.DeployHealth;
import dev.muster.manager.monitoring.health.FailedJobs;
import dev.muster.manager.monitoring.health.FailoverHealth;
import dev.muster.manager.monitoring.health.Health;
import dev.muster.manager.monitoring.health.HealthCache;
import dev.muster.manager.monitoring.health.HostHealth;
import dev.muster.manager.monitoring.health.PastFailover;
import dev.muster.manager.monitoring.health.UpgradeHealth;
import dev.muster.manager.service.revision.Rejections;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.Migrations;
import java.util.Map;
import java.util.TreeMap;

/** The calls about the cluster's health. Any thread. */
public record Status(Transactions transactions, HealthCache health) {
    private static final int MAX_PROBLEMS = 1000;
    private static final int MAX_IN_PROGRESS = 10;
    private static final String MANAGERS = "managers";

    public GetHealthResponse get(GetHealthRequest request) {
        var now = health.of(transactions.read());
        var problems = now.problems();
        return GetHealthResponse.newBuilder()
                .addAllProblems(problems.subList(0, Math.min(problems.size(), MAX_PROBLEMS)))
                .setMoreProblems(Math.max(0, problems.size() - MAX_PROBLEMS))
                .setNodes(now.state().nodes().size())
                .setServices(now.serviceCount())
                .setFeatureLevel(now.state().featureLevel())
                .addAllNotes(HostHealth.notes(now.state()))
                .addAllNotes(UpgradeHealth.notes(now.state()))
                .addAllAddresses(AddressStatuses.all(now.state()))
                .addAllFailovers(FailoverHealth.statuses(now.state(), now.now()))
                .addAllInProgress(Migrations.all(now.state()).stream()
                        .filter(Migrations::isUnderWay)
                        .limit(MAX_IN_PROGRESS)
                        .map(group -> "group " + group.getId() + " is moving between Docker Swarm and Muster"
                                + (Migrations.isPaused(group) ? ", and its services are paused" : ""))
                        .toList())
                .addAllInProgress(now.inProgress()
                        .limit(MAX_IN_PROGRESS)
                        .map(service -> service.name() + " is " + service.status() + ": " + service.counts())
                        .toList())
                .build();
    }

    /** Adds what is wrong with the listed services, if the request asks for it. */
    public ListServicesResponse withProblems(ListServicesRequest request, ListServicesResponse listed) {
        if (!request.getWithProblems()) {
            return listed;
        }
        var now = health.of(transactions.afterwards());
        var response = listed.toBuilder();
        listed.getServicesList()
                .forEach(one -> now.brief(one.getId()).ifPresent(brief -> response.putProblems(one.getId(), brief)));
        return response.build();
    }

    public DismissProblemResponse dismiss(DismissProblemRequest request) {
        return transactions.commit("DismissProblem", (state, changes) -> {
            var response = DismissProblemResponse.newBuilder();
            var now = health.of(state);
            // A service may have two problems, but is written once.
            var services = new TreeMap<String, Service>();
            for (var problem : now.problems()) {
                if (dismiss(state, changes, problem, request.getName())
                        || (problem.getName().equals(request.getName()) && dismissOfService(now, problem, services))) {
                    response.addDismissed(problem);
                }
            }
            services.values().forEach(changes::update);
            var open = UnseenLosses.open(state).stream()
                    .map(loss -> UnseenLosses.id(loss.getConsequence()))
                    .toList();
            var losses = now.problems().stream()
                    .filter(problem ->
                            open.contains(problem.getId()) && problem.getName().equals(request.getName()))
                    .toList();
            UnseenLosses.dismiss(
                    state, changes, losses.stream().map(HealthProblem::getId).toList());
            response.addAllDismissed(losses);
            if (response.getDismissedCount() == 0) {
                throw ControlFailure.precondition(request.getName() + " has no problem that can be dismissed: you can"
                        + " dismiss only a rollback of a stack or service, a job that has failed for good, a past failover,"
                        + " lost protection of a volume, a second writer in Docker Swarm, a service that a migration has left, or a reduced number of "
                        + MANAGERS);
            }
            return response.build();
        });
    }

    private static boolean dismiss(ClusterState state, ChangeSetBuilder changes, HealthProblem problem, String name) {
        var topic = problem.getTopic();
        if (topic == Topic.DEPLOY && problem.getName().equals(name)) {
            var deploy = DeployHealth.openRollback(state, name).orElseThrow();
            changes.update(deploy.toBuilder().setDismissed(true).build());
            deploy.getServicesList().stream()
                    .flatMap(part -> state.service(part.getId()).stream())
                    .filter(service -> Rejections.open(service).isPresent())
                    .forEach(service -> changes.update(Rejections.closed(service)));
            return true;
        }
        var group = Migrations.named(state, name).filter(Migration::getSecondWriter);
        if (topic == Topic.MIGRATION && problem.getId().equals(name) && group.isPresent()) {
            changes.update(
                    group.get().toBuilder().clearSecondWriter().clearWarning().build());
            return true;
        }
        int managers = state.managers().size();
        if (topic == Topic.MANAGERS && name.equals(MANAGERS) && managers < 3) {
            changes.update(
                    Lookup.cluster(state).toBuilder().setMostManagers(managers).build());
            return true;
        }
        return false;
    }

    private static boolean dismissOfService(Health health, HealthProblem problem, Map<String, Service> changed) {
        if (problem.getTopic() == Topic.FAILED_OVER) {
            var service =
                    health.state().service(PastFailover.serviceId(problem)).orElseThrow();
            changed.put(service.getId(), PastFailover.dismissed(changed.getOrDefault(service.getId(), service)));
            return true;
        }
        var id = problem.getId();
        boolean failedJob = problem.getTopic() == Topic.SERVICE
                && health.service(id).orElseThrow().hasGivenUp();
        if (!failedJob && problem.getTopic() != Topic.UPDATE) {
            return false;
        }
        var service = changed.getOrDefault(id, health.state().service(id).orElseThrow());
        changed.put(
                id,
                failedJob ? FailedJobs.dismissed(health.state(), service, health.now()) : Rejections.closed(service));
        return true;
    }
}
