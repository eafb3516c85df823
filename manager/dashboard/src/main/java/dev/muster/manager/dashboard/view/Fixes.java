package dev.muster.manager.dashboard.view;

import dev.muster.api.Availability;
import dev.muster.api.Explained;
import dev.muster.api.HealthProblem;
import dev.muster.api.Node;
import dev.muster.api.NodeRole;
import dev.muster.api.NodeState;
import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.Task;
import dev.muster.api.Volume;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.TaskStates;
import dev.muster.api.service.TaskTimes;
import dev.muster.api.service.UpdateMessages;
import dev.muster.manager.monitoring.health.ExitTexts;
import dev.muster.manager.monitoring.health.FailoverHealth;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.monitoring.health.NodeHealth;
import dev.muster.manager.monitoring.health.SlotHealth;
import dev.muster.manager.monitoring.health.StorageHealth;
import dev.muster.manager.service.disruption.Members;
import dev.muster.manager.service.revision.Rejections;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.manager.storage.Operations;
import dev.muster.rpc.UserRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Chooses the buttons of a problem, by its topic, its code and the state. Pure. */
record Fixes(PageModel model, HealthProblem problem) {
    private static final Fix TARGET = Fix.setting("Check the target…", "backups");

    /** At least one. The most likely one is first. */
    List<Fix> list() {
        var id = problem.getId();
        return switch (problem.getTopic()) {
            case NODE -> node(model.state().node(id).orElseThrow());
            case DISK, SAVED_STATE ->
                NodeHealth.isHungLog(problem)
                        ? List.of(Fix.link("See the node", Problem.link(problem)))
                        : List.of(
                                new Fix("Clean up…", "/nodes/" + id, "prune", UserRole.OPERATOR),
                                Fix.link("See the disk", "/nodes/" + id + "#disk"));
            case SUBNET -> List.of(Fix.link("See the networks", Problem.link(problem)));
            case CERTIFICATE, RESTORE -> List.of(Fix.link("See the details", Problem.link(problem)));
            case CLONE, CLOCK, FIREWALL, PROGRAM, LIMITS -> List.of(Fix.link("See the node", Problem.link(problem)));
            case MANAGERS -> List.of(managers());
            case NETWORK -> List.of(Fix.link("See the nodes", "/nodes"));
            case SERVICE -> service(model.state().service(id).orElseThrow());
            case FAILOVER -> failover();
            case FAILED_OVER -> List.of(Fix.link("See the service", Problem.link(problem)));
            case SPREAD ->
                List.of(
                        Members.haveLocalVolumes(model.state().service(id).orElseThrow())
                                ? new Fix("Rebalance…", Problem.link(problem), "spread", UserRole.OPERATOR)
                                : Fix.link("See the service", Problem.link(problem)));
            case ADDRESS -> List.of(Fix.link("See the address", Problem.link(problem)));
            case ROUTE -> route();
            case DEPLOY -> deploy(id);
            case UPDATE -> rolledBack(model.state().service(id).orElseThrow());
            case VOLUME ->
                !problem.hasReason()
                        ? List.of(Fix.link("See the volume", Problem.link(problem)))
                        : Fix.recovery(
                                model.state(),
                                Objects.requireNonNull(model.state().volumes().get(id)));
            case BACKUP -> backup(Objects.requireNonNull(model.state().volumes().get(id)));
            case STANDBY ->
                standby(Objects.requireNonNull(model.state().volumes().get(id)));
            case LOSS ->
                Problem.isHostPath(problem) ? List.of() : List.of(Fix.link("See the volume", Problem.link(problem)));
            case SENT_STATE -> List.of(new Fix("Send it now", "/settings", "back-up-state", UserRole.ADMIN), TARGET);
            case PRUNING -> List.of(TARGET);
            case SHARED_IMAGE -> List.of(Fix.link("See the image", Problem.link(problem)));
            case STACK ->
                List.of(
                        onStack("Check now", "check-now"),
                        onStack("Change the source…", "follow"),
                        onStack("Stop following…", "unfollow"));
            case HEARTBEAT -> List.of(Fix.setting("Change the URL…", "heartbeat-url"));
            case NOTIFICATIONS ->
                List.of(
                        Fix.setting("Change the receiver…", "notifications"),
                        new Fix("Send a test", "/settings", "test-notification", UserRole.ADMIN));
            case MIGRATION -> List.of(Fix.link("See the services", "/services"));
            case UNRECOGNIZED -> List.of(Fix.link("See the cluster's health", "/health"));
        };
    }

    /** No button brings a host back. A manager cannot be removed before it is demoted. */
    private static List<Fix> node(Node node) {
        var page = "/nodes/" + node.getId();
        var see = Fix.link("See the node", page);
        if (node.getStatus().getState() != NodeState.NODE_DOWN) {
            return List.of(see);
        }
        var last = node.getSpec().getRole() == NodeRole.ROLE_MANAGER
                ? new Fix("Demote…", page, "role", UserRole.ADMIN)
                : new Fix("Remove…", page, "remove", UserRole.ADMIN);
        return node.getSpec().getAvailability() == Availability.AVAILABILITY_DRAIN
                ? List.of(see, last)
                : List.of(see, new Fix("Drain…", page, "drain", UserRole.ADMIN), last);
    }

    private List<Fix> failover() {
        var see = Fix.link("See the service", Problem.link(problem));
        if (!problem.getLostNode().isEmpty()) {
            return List.of(see);
        }
        var recovery = FailoverHealth.all(model.state(), model.now()).stream()
                .filter(one -> one.mark() == Mark.BAD && one.serviceName().equals(problem.getName()))
                .flatMap(one -> one.plan().volumes().stream())
                .limit(1)
                .flatMap(volume -> Fix.recovery(model.state(), volume).stream());
        return Stream.concat(recovery, Stream.of(Fix.change(problem.getName(), "Change its failover…", "failover")))
                .toList();
    }

    private Fix managers() {
        var state = model.state();
        if (NodeHealth.answeringManagers(state) < state.managers().size()) {
            return Fix.link("See the managers", "/health");
        }
        return state.nodes().size() > state.managers().size()
                ? new Fix("Promote a worker…", "/nodes?q=worker", "", UserRole.ADMIN)
                : Fix.ADD_NODE;
    }

    private List<Fix> service(Service service) {
        var state = model.state();
        var name = problem.getName();
        var page = "/services/" + name;
        var health = model.health().service(service.getId()).orElseThrow();
        var slot = SlotHealth.failing(SlotHealth.all(state, service, model.now()));
        var failed = health.failedTask(state, slot);
        var cause = failed.map(task -> ExitTexts.cause(state, task)).orElse(health.cause());
        boolean paused = UpdateMessages.isPaused(service.getUpdateStatus());
        boolean stuck = (paused
                        || (health.updating()
                                && health.running() > 0
                                && problem.getLostNode().isEmpty()))
                && !UpdateMessages.isRollback(service.getUpdateStatus());
        var fixes = new ArrayList<Fix>();
        // A rollback that only changes the number of tasks fixes no failure.
        if (service.hasPreviousSpec()
                && service.getPreviousRevision() != service.getRevision()
                && (stuck
                        || failed.filter(task -> task.getRevision() == service.getRevision())
                                .isPresent())) {
            fixes.add(new Fix("Roll back…", page, "back", UserRole.RESPONDER));
        }
        if (paused) {
            fixes.add(
                    cause.is(Code.ON_REQUEST) ? 0 : fixes.size(),
                    new Fix("Resume…", page, "resume", UserRole.RESPONDER));
        }
        fixes.addAll(Fix.of(state, service, slot, cause));
        if (JobRuns.isIdle(service)) {
            fixes.add(Fix.run(name));
        }
        if (!service.getFollow().getError().isEmpty()) {
            fixes.add(Fix.image(name));
        }
        if (JobRuns.isIdle(service)
                || cause.is(Code.PRE_START_FAILED)
                || failed.filter(Problem::hasRun).isPresent()) {
            fixes.add(Fix.logs(name));
        }
        return fixes.isEmpty()
                ? List.of(Fix.link("See the tasks", page + "/tasks"))
                : fixes.stream().distinct().toList();
    }

    private List<Fix> rolledBack(Service service) {
        var state = model.state();
        long revision = Rejections.open(service).orElseThrow().getRevision();
        var logs = Stream.concat(
                        state.taskQueries().extraTasks(service.getId()).stream(),
                        state.tasksByService(service.getId()).stream())
                .filter(task -> task.getRevision() == revision && TaskStates.mayHaveLogs(task))
                .max(Comparator.comparing((Task task) -> ExitTexts.isFailure(state, task))
                        .thenComparing(TaskTimes::created))
                .map(task -> Fix.link("Logs", "/logs?task=" + task.getId()));
        return Stream.concat(
                        Stream.of(
                                Fix.change(problem.getName(), "Change the service…", "image"),
                                Fix.link("See the releases", "/services/" + problem.getName() + "/releases")),
                        logs.stream())
                .toList();
    }

    private List<Fix> route() {
        var route = model.health().routes(problem.getId()).stream()
                .filter(one -> one.address().equals(problem.getName())
                        && one.status().getReason().equals(problem.getReason()))
                .findFirst()
                .orElseThrow()
                .route();
        var service = route.getServiceName();
        // The route of the dashboard has no service.
        var change = model.state().service(route.getServiceId()).isEmpty()
                ? Fix.setting("Change the name…", "routes")
                : Fix.change(service, "Change the route…", "routes");
        var reason = new Explained(problem.getReason(), "");
        return switch (reason.code()) {
            case CERTIFICATES_OFF -> List.of(Fix.setting("Turn on certificates…", "certificates"), change);
            case CERTIFICATE_FAILED -> List.of(Fix.setting("Check the settings…", "certificates"), change);
            case ROUTE_SECRET ->
                List.of(
                        model.state().secretNamed(reason.subject()).isPresent()
                                ? new Fix(
                                        "Replace the secret…",
                                        "/secrets/" + reason.subject(),
                                        "replace",
                                        UserRole.OPERATOR)
                                : new Fix("Create the secret…", "/secrets", "create", UserRole.OPERATOR),
                        change);
            case NO_PROXY -> List.of(Fix.setting("Choose the nodes…", "routes"), Fix.link("See the nodes", "/nodes"));
            case PROXY_FAILED ->
                List.of(
                        Fix.link("See the node", "/nodes/" + reason.subject()),
                        Fix.setting("Change the ports…", "routes"));
            case PORT_IN_USE -> List.of(Fix.change(reason.subject(), "Change its ports…", "ports"));
            case REQUESTS_FAIL -> List.of(Fix.logs(service), change);
            default -> List.of(change);
        };
    }

    /** The next commit would undo an edit of a stack that follows a repository. */
    private List<Fix> deploy(String stack) {
        var page = "/stacks/" + stack;
        var first = FollowedStacks.named(model.state(), stack).isPresent()
                ? onStack("Check for a fix", "check-now")
                : new Fix("Edit the stack…", page + "/deploy", "", UserRole.OPERATOR);
        return StackDeploys.of(model.state(), stack).size() > 1
                ? List.of(first, onStack("Roll back the stack…", "roll-back"))
                : List.of(first);
    }

    private Fix onStack(String label, String dialog) {
        return new Fix(label, "/stacks/" + problem.getId(), dialog, UserRole.OPERATOR);
    }

    private List<Fix> backup(Volume volume) {
        if (problem.getReason().getCode() == Code.NO_BACKUP_TARGET) {
            return List.of(Fix.SET_TARGET);
        }
        return isReadable(volume) && StorageHealth.hasTarget(model.state())
                ? List.of(Fix.onVolume("Back up now…", volume, "backup"), TARGET)
                : unreadable(volume);
    }

    private boolean isReadable(Volume volume) {
        return Operations.obstacle(model.state(), volume.getHome()).isEmpty()
                && VolumeState.of(model.state(), volume).isReadable();
    }

    private List<Fix> unreadable(Volume volume) {
        return List.of(Fix.link("See the volume", "/volumes/" + Query.encoded(volume.getName())));
    }

    private List<Fix> standby(Volume volume) {
        if (!isReadable(volume)) {
            return unreadable(volume);
        }
        var page = Problem.link(problem);
        var other = model.state().nodes().size() > 1 ? Fix.link("See the copies", page) : Fix.ADD_NODE;
        return List.of(
                MissingLabel.ofStandby(model.state(), volume).isPresent() ? Fix.labelNode(page) : other,
                new Fix("Change the standby…", page + "/settings", "", UserRole.OPERATOR));
    }
}
