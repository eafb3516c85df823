package dev.muster.manager.control.migration;

import dev.muster.api.Availability;
import dev.muster.api.DockerHost;
import dev.muster.api.DockerHostRequest;
import dev.muster.api.GroupPlan;
import dev.muster.api.MigratedService;
import dev.muster.api.Migration;
import dev.muster.api.MigrationHost;
import dev.muster.api.Names;
import dev.muster.api.PlanMigrationRequest;
import dev.muster.api.PlanMigrationResponse;
import dev.muster.api.Service;
import dev.muster.api.SwarmSnapshot;
import dev.muster.api.Task;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.text.Words;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Plans the move of a whole swarm. Pure.
 *
 * @param dockers of the hosts that have answered
 */
record MigrationPlanner(
        TwoClusters clusters,
        Map<MigrationHost, DockerHost> dockers,
        PlanMigrationRequest request,
        RandomGenerator random) {
    private static final String DOCKERS_CHAIN = "ip filter FORWARD";

    /** @param groups those that are in the swarm, by name */
    record Plan(PlanMigrationResponse response, Map<String, GroupPlanner.Planned> groups) {}

    /** What the plan needs to know of each host's Docker. */
    static DockerHostRequest inspection(SwarmSnapshot swarm) {
        return DockerHostRequest.newBuilder()
                .setMeasure(true)
                .addAllServices(
                        swarm.getServicesList().stream().map(Service::getId).toList())
                .addAllVolumes(swarm.getServicesList().stream()
                        .flatMap(service -> SwarmGroups.volumes(service.getSpec()))
                        .filter(name -> !name.contains("{{"))
                        .distinct()
                        .toList())
                .build();
    }

    Plan plan() {
        var swarm = clusters.swarm();
        var response = PlanMigrationResponse.newBuilder();
        hosts(response);
        var tasks = swarm.getTasksList().stream().collect(Collectors.groupingBy(Task::getServiceId));
        var planned = new TreeMap<String, GroupPlanner.Planned>();
        SwarmGroups.of(withoutFinished(response)).forEach((name, services) -> {
            var underWay = underWay(name, services);
            if (underWay.isEmpty()) {
                var group = planner().plan(name, services, tasks);
                planned.put(name, group);
                response.addGroups(group.plan());
            } else {
                underWay.forEach(migration -> response.addGroups(gone(migration)));
                var moved = underWay.stream()
                        .flatMap(migration -> migration.getServicesList().stream())
                        .map(MigratedService::getSwarmId)
                        .collect(Collectors.toSet());
                services.stream()
                        .filter(service -> !moved.contains(service.getId()))
                        .forEach(service -> response.addNotes(
                                "service " + Names.of(service) + " was created in the swarm after its group "
                                        + underWay.getFirst().getId()
                                        + " had left. Deploy it with muster, and remove it with docker"));
            }
        });
        planner()
                .tryObjects(SwarmObjects.unused(swarm))
                .forEach(reason -> response.addNotes("not copied, and not in use: " + reason));
        request.getGivenSecretsList().stream()
                .filter(name -> swarm.getSecretsList().stream()
                        .noneMatch(secret -> Names.of(secret).equals(name)))
                .forEach(name -> response.addBlockers("the swarm has no secret " + name + ". Check --secret"));
        if (swarm.getNetworksList().stream()
                        .anyMatch(one -> one.getSpec().getIngress() && NetworkFeatures.encrypted(one.getSpec()))
                && clusters.state()
                        .selections()
                        .ingress()
                        .filter(own -> NetworkFeatures.encrypted(own.getSpec()))
                        .isEmpty()) {
            response.addNotes(
                    "the swarm's ingress network is encrypted, and Muster's is not. To keep that, create Muster's again first");
        }
        if (!planned.isEmpty()) {
            response.addNotes("Docker deletes the logs and the temporary files of the containers that it stops");
        }
        return new Plan(response.build(), planned);
    }

    /** After `finish`, some services stay in the swarm to keep their names taken. */
    private List<Service> withoutFinished(PlanMigrationResponse.Builder response) {
        var known = Migrations.open(clusters.state()).stream()
                .flatMap(migration -> migration.getServicesList().stream())
                .map(service -> Names.of(service.getSpec()))
                .collect(Collectors.toSet());
        var finished = clusters.swarm().getServicesList().stream()
                .filter(service -> SwarmGroups.hasMoved(service.getSpec()) && !known.contains(Names.of(service)))
                .toList();
        if (!finished.isEmpty()) {
            response.addNotes("left out, because a finished migration has stopped them in the swarm: "
                    + Words.join(finished, Names::of));
        }
        return clusters.swarm().getServicesList().stream()
                .filter(service -> !finished.contains(service))
                .toList();
    }

    private GroupPlanner planner() {
        return new GroupPlanner(clusters, dockers, request, random);
    }

    private List<Migration> underWay(String name, List<Service> services) {
        var ids = services.stream().map(Service::getId).collect(Collectors.toSet());
        return Migrations.open(clusters.state()).stream()
                .filter(migration -> migration.getStep() != Migration.Step.RETURNED)
                .filter(migration -> migration.getId().equals(name)
                        || migration.getServicesList().stream().anyMatch(service -> ids.contains(service.getSwarmId())))
                .toList();
    }

    private static GroupPlan gone(Migration migration) {
        var plan = GroupPlan.newBuilder().setName(migration.getId()).setStep(migration.getStep());
        migration.getServicesList().forEach(service -> plan.addServices(GroupPlanner.shown(service.getSpec())));
        migration.getVolumesList().forEach(volume -> plan.addVolumesBuilder().setName(volume.getName()));
        return plan.build();
    }

    /** Each host that is up serves the swarm's published ports, so each must be in both clusters. */
    private void hosts(PlanMigrationResponse.Builder response) {
        var names = new HashSet<String>();
        for (var node : clusters.swarm().getNodesList().stream()
                .filter(TwoClusters::isReady)
                .toList()) {
            var name = node.getDescription().getHostname();
            if (!names.add(name)) {
                response.addBlockers("two nodes of the swarm are called " + name + ". Give each host its own name");
            } else if (clusters.state().nodesCalled(name).isEmpty()) {
                response.addMissingHostsBuilder()
                        .setHostname(name)
                        .setAddress(node.getStatus().getAddress());
                response.addBlockers(name + " is not a node of this cluster. Add it");
            } else if (!clusters.hosts().containsKey(node.getId())) {
                response.addBlockers("node " + name + " is not connected to Muster. Check musterd there");
            }
        }
        dockers.forEach((host, docker) -> {
            if (!docker.getProblem().isEmpty()) {
                response.addBlockers(docker.getProblem());
            } else if (!docker.getNodeId().equals(host.getSwarmNodeId())) {
                response.addBlockers(
                        "Muster's node " + host.getHostname() + " is another host than the swarm's node of that name");
            }
        });
        clusters.hosts().values().stream()
                .filter(host -> clusters.state()
                        .node(host.getNodeId())
                        .orElseThrow()
                        .getDescription()
                        .getNetwork()
                        .getClosedFirewallsList()
                        .contains(DOCKERS_CHAIN))
                .forEach(host -> response.addBlockers("Docker's firewall on " + host.getHostname()
                        + " would drop the packets of Muster's containers. Start musterd there with --open-firewall"));
        clusters.changedNodes().stream()
                .filter(node -> node.getSpec().getAvailability() == Availability.AVAILABILITY_DRAIN)
                .forEach(node -> response.addNotes(
                        "node " + node.getDescription().getHostname() + " is drained, as in the swarm"));
    }
}
