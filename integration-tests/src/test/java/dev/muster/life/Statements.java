package dev.muster.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.cluster.TestCluster;
import dev.muster.life.Census.Container;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What Muster says is true: tasks, update states, the lists of services and nodes, and the dashboard's headline. */
record Statements(TestCluster cluster, Model model, Census census) {
    private static final List<Service> SERVICES = List.copyOf(EnumSet.complementOf(EnumSet.of(Service.ALONE)));
    private static final Pattern HEADLINE = Pattern.compile("<h1>(.*?)</h1>");
    private static final String HEALTHY = "All services are healthy";

    private static final Map<String, String> UPDATE_MARKS = Map.of(
            "updating", " (updating)",
            "paused", " (update paused)",
            "rollback_started", " (rolling back)",
            "rollback_paused", " (rollback paused)");

    private static final String OVERVIEW = """
        set -e
        link=$(muster dashboard 2>/dev/null)
        site=${link%/#*} jar=/run/life.cookies
        key=$(curl -fsSk -m 20 -c $jar --json '{"code":"'"${link#*=}"'"}' "$site/login")
        curl -fsSk -m 20 -b $jar -H "Muster-Key: $key" "$site/view/"
        """;

    void checkTasks(Reported reported, TaskPromises tasks) {
        for (Service service : SERVICES) {
            var said = reported.tasks(service).stream()
                    .filter(task -> task.at("/Status/State").asText().equals("running"))
                    // As in swarm, a task on a lost host keeps its last state.
                    .filter(task -> !reported.isLost(task))
                    .map(Reported::container);
            assertThat(said)
                    .as("the containers of the running tasks of %s", service)
                    .containsExactlyInAnyOrderElementsOf(
                            census.of(service).stream().map(Container::id).toList());
            var state = assertThat(reported.updateState(service)).as("the update of %s", service);
            if (model.failedUpdates.contains(service)) {
                state.isIn("updating", "paused");
            } else if (!tasks.mayWait(service)) {
                state.isIn("", "completed", "rollback_completed");
            }
        }
    }

    void checkLists(Reported reported) {
        List<String> services = new ArrayList<>();
        SERVICES.forEach(
                service -> services.add(service + " " + census.of(service).size() + "/" + model.desired(service)
                        + UPDATE_MARKS.getOrDefault(reported.updateState(service), "")));
        assertThat(cluster.type(model.manager(), "muster service ls --format '{{.Name}} {{.Replicas}}'")
                        .lines())
                .as("service ls")
                .filteredOn(line ->
                        Stream.of(Releases.BLOG, Releases.JOB, Ledger.STACK).noneMatch(line::startsWith))
                .map(line -> line.replace("update waiting", "updating").replace("rollback waiting", "rolling back"))
                .containsExactlyInAnyOrderElementsOf(services);
        assertThat(cluster.type(
                                model.manager(),
                                "muster node ls --format '{{.Status}} {{.ManagerStatus}}{{.Problems}}'")
                        .lines())
                .as("node ls")
                .map(line -> line.replace("Leader", "Reachable"))
                .isEqualTo(Model.HOSTS.stream().map(this::standing).toList());
    }

    private String standing(int host) {
        if (host == Model.WORKER) {
            return host == model.off ? "Down" : "Ready";
        }
        return host == model.off ? "Down Unreachable" : "Ready Reachable";
    }

    /** A manager reaches a container of each host: with a command, and with a relayed request. */
    void checkNodeCalls() {
        for (Container container : census.of(Service.EDGE)) {
            String calls = "docker exec $id sh -c 'echo $SERVICE' && docker inspect -f '{{.State.Running}}' $id";
            assertThat(cluster.type(model.manager(), "id=" + container.id() + "; " + calls)
                            .lines())
                    .as("%s, through a manager", container)
                    .containsExactly("edge", "true");
        }
    }

    /** Returns it. */
    String checkHeadline(boolean onTrial, boolean ledgerRuns) {
        String page = cluster.type(model.manager(), OVERVIEW).ok();
        var text = HEADLINE.matcher(page)
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse(page)
                .replaceAll("<[^>]*>", "")
                .strip();
        var headline = assertThat(text).as("the dashboard's headline");
        boolean complete = ledgerRuns
                && SERVICES.stream().allMatch(service -> census.of(service).size() == model.desired(service));
        if (!complete || !model.failedUpdates.isEmpty()) {
            headline.doesNotContain(HEALTHY, Releases.BLOG + " is ");
        } else if (model.off == Model.NO_HOST) {
            headline.contains(onTrial ? Releases.BLOG + " is " : HEALTHY);
        }
        return text;
    }
}
