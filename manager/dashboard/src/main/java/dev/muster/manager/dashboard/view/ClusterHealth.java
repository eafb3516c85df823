package dev.muster.manager.dashboard.view;

import dev.muster.api.Listening;
import dev.muster.api.Node;
import dev.muster.api.PortConfig;
import dev.muster.api.PublishMode;
import dev.muster.api.TaskState;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of the cluster, and the sentence that summarizes it at the top of the overview. Pure.
 *
 * @param nodes the total number of nodes
 * @param down names of the nodes with problems
 * @param silent names of other managers that do not answer
 * @param shared a label that these nodes have in common
 * @param failing names of the nodes that cannot apply what they were given
 * @param lacking services with fewer tasks than desired
 * @param failedJobs jobs that fail
 * @param unhealthy names of other services that need attention
 * @param unsettled the summary of services that are neither healthy nor in trouble
 * @param publishes whether any service publishes a port in the routing mesh
 * @param unserved names of services with a published port that no task serves
 */
public record ClusterHealth(
        int nodes,
        List<String> down,
        List<String> silent,
        Optional<SharedLabel> shared,
        List<String> failing,
        List<Lacking> lacking,
        List<ServiceHealth> failedJobs,
        List<String> unhealthy,
        int services,
        Optional<Summary> unsettled,
        boolean publishes,
        List<String> unserved,
        List<RouteHealth> routes,
        FailureTolerance tolerance) {

    public record Lacking(String name, long running, long desired) {}

    static ClusterHealth of(PageModel model) {
        ClusterState state = model.state();
        List<Node> down = state.nodes().values().stream()
                .filter(node -> Nodes.mark(node).isTrouble())
                .toList();
        List<ServiceHealth> troubled = model.services().stream()
                .filter(service -> service.mark().isTrouble())
                .toList();

        return new ClusterHealth(
                state.nodes().size(),
                Nodes.names(down),
                Nodes.names(Overview.silentManagers(state)),
                SharedLabel.of(down, state.nodes().values()),
                Nodes.names(Nodes.failing(state)),
                troubled.stream()
                        .filter(one -> lacks(one) && !one.isFailedJob())
                        .map(one -> new Lacking(one.name(), one.running(), one.desired()))
                        .toList(),
                troubled.stream().filter(ServiceHealth::isFailedJob).toList(),
                troubled.stream()
                        .filter(one -> !lacks(one) && !one.isFailedJob())
                        .map(ServiceHealth::name)
                        .toList(),
                model.services().size(),
                ServiceSummaries.unsettled(model.services()),
                model.services().stream()
                        .filter(health -> health.desired() > 0)
                        .flatMap(health -> ports(state, health).stream())
                        .anyMatch(port -> port.getPublishMode() == PublishMode.PUBLISH_INGRESS),
                model.services().stream()
                        .filter(health -> health.desired() > 0
                                && (health.running() == 0 || (health.mark().isTrouble() && !health.isRouteTrouble())))
                        .filter(health -> !ports(state, health).isEmpty())
                        .filter(health ->
                                health.running() == 0 || health.mark() == Mark.BAD || nothingListens(state, health))
                        .map(ServiceHealth::name)
                        .toList(),
                model.routes(),
                FailureTolerance.of(state));
    }

    /** A service that restarts over and over counts also in the moments in which its tasks run. */
    private static boolean lacks(ServiceHealth service) {
        return !service.isRouteTrouble() && (service.isShort() || service.mark() == Mark.BAD);
    }

    private static List<PortConfig> ports(ClusterState state, ServiceHealth service) {
        return state.service(service.id()).orElseThrow().getEndpoint().getPortsList();
    }

    /** Whether a running task has a closed port, and no other has all its ports open. */
    private static boolean nothingListens(ClusterState state, ServiceHealth service) {

        List<Listening> tasks = state.tasksByService(service.id()).stream()
                .filter(task -> task.getStatus().getState() == TaskState.TASK_RUNNING)
                .filter(task -> task.getDesiredState() == TaskState.TASK_RUNNING)
                .map(task -> task.getStatus().getListening())
                .toList();
        return tasks.contains(Listening.LISTENING_CLOSED) && !tasks.contains(Listening.LISTENING_OPEN);
    }

    /** The summary at the top of the page. */
    public Summary summary() {
        int problems =
                down.size() + silent.size() + failing.size() + lacking.size() + failedJobs.size() + unhealthy.size();
        if (problems == 0) {
            return healthy();
        }
        List<String> parts = new ArrayList<>();
        if (!down.isEmpty()) {
            parts.add(downText(problems));
        }
        if (!silent.isEmpty()) {
            parts.add(
                    silent.size() == 1
                            ? (parts.isEmpty() ? "The" : "the") + " manager " + silent.getFirst() + " does not answer"
                            : silent.size() + " managers do not answer");
        }
        if (!failing.isEmpty()) {
            parts.add(
                    failing.size() == 1
                            ? failing.getFirst() + " " + Nodes.FAILING
                            : failing.size() + " nodes cannot apply what they were given");
        }
        String others = servicesText(problems);
        // A sentence that names the shared label is already long enough.
        boolean apart = shared.isPresent() && !others.isEmpty();
        if (!others.isEmpty() && !apart) {
            parts.add(others);
        }
        boolean lost = !failedJobs.isEmpty() || lacking.stream().anyMatch(one -> one.running() == 0);
        return new Summary(
                down.isEmpty() && !lost ? Mark.WARN : Mark.BAD,
                Words.list(parts) + ".",
                more(
                        apart ? Words.sentence(others) : "",
                        routesText(),
                        portsText(),
                        down.isEmpty() ? "" : tolerance.text(true)),
                Words.count(problems, "problem", "problems"));
    }

    private static String more(String... sentences) {
        return String.join(
                " ", Stream.of(sentences).filter(one -> !one.isEmpty()).toList());
    }

    private String downText(int problems) {
        if (down.size() == 1) {
            return problems == 1 ? down.getFirst() + " is down" : "1 node is down";
        }
        return shared.map(label -> down.size() + " of " + nodes + " nodes are down, all of them " + label.where())
                .orElseGet(() -> down.size() + " of " + nodes + " nodes are down");
    }

    private String servicesText(int problems) {
        if (problems == 1 && failedJobs.isEmpty()) {
            return Stream.concat(
                            lacking.stream()
                                    .map(one -> one.name()
                                            + (one.running() < one.desired()
                                                    ? " has " + one.running() + " of " + one.desired() + " running"
                                                    : " keeps restarting")),
                            unhealthy.stream().map(name -> name + " needs attention"))
                    .findFirst()
                    .orElse("");
        }
        List<String> parts = new ArrayList<>();
        if (!failedJobs.isEmpty()) {
            ServiceHealth job = failedJobs.getFirst();
            parts.add(
                    failedJobs.size() == 1
                            ? job.name() + " " + job.predicate()
                            : failedJobs.size() + " jobs have failed");
        }
        if (!lacking.isEmpty()) {
            parts.add(Words.count(lacking.size(), "service is short of tasks", "services are short of tasks"));
        }
        if (!unhealthy.isEmpty()) {
            parts.add(Words.count(unhealthy.size(), "service needs attention", "services need attention"));
        }
        return Words.list(parts);
    }

    private String routesText() {
        List<String> broken = routes.stream()
                .filter(route -> route.mark() == Mark.BAD)
                .map(RouteHealth::address)
                .toList();
        if (!broken.isEmpty()) {
            return broken.size() == 1 ? broken.getFirst() + " does not work." : broken.size() + " routes do not work.";
        }
        boolean work = !routes.isEmpty()
                && routes.stream().allMatch(route -> route.status().getWorks());
        return work && failing.isEmpty() ? "Every route still works." : "";
    }

    private String portsText() {
        if (unserved.isEmpty() && (!publishes || !failing.isEmpty())) {
            return "";
        }
        return unserved.isEmpty()
                ? "Every published port is still served."
                : "Nobody answers at a published port of " + Words.few(unserved) + ".";
    }

    private Summary healthy() {
        if (services == 0) {
            return new Summary(
                    Mark.OK,
                    "The cluster is ready. Nothing runs on it yet.",
                    "It has " + Words.count(nodes, "node", "nodes") + ".",
                    "ready");
        }
        return unsettled
                .map(some -> some.mark() == Mark.OK
                        ? new Summary(
                                Mark.OK,
                                some.sentence(),
                                (some.more() + " " + tolerance.text(false)).strip(),
                                some.title())
                        : some)
                .orElseGet(() -> new Summary(Mark.OK, "All services are healthy.", tolerance.text(false), "healthy"));
    }
}
