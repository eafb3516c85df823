package dev.muster.manager.control.migration;

import dev.muster.api.DockerContents;
import dev.muster.api.DockerHost;
import dev.muster.api.DockerHostRequest;
import dev.muster.api.MigratedService;
import dev.muster.api.Migration;
import dev.muster.api.MigrationHost;
import dev.muster.api.Names;
import dev.muster.api.image.ImageReference;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the hosts what removing Docker would lose.
 *
 * @param hosts may name a host several times
 * @param moved the groups whose services leave the swarm
 */
record DockerLeftovers(SwarmHosts hosts, List<Migration> moved) {
    private static final int MAX_NAMES = 200;

    List<String> lines() {
        var byName = new TreeMap<String, MigrationHost>();
        hosts.hosts().forEach(host -> byName.put(host.getHostname(), host));
        var request = DockerHostRequest.newBuilder().setContents(true).build();
        var dockers = Parallel.map(byName.values(), host -> hosts.tryInspect(host, request, SwarmHosts.QUICK));
        var services = moved.stream()
                .flatMap(group -> group.getServicesList().stream())
                .map(MigratedService::getSpec)
                .toList();
        var lines = new ArrayList<String>();
        dockers.values().stream()
                .map(DockerHost::getContents)
                .filter(DockerContents::getOfManager)
                .findFirst()
                .ifPresentOrElse(
                        swarm -> addSwarm(
                                lines, swarm, services.stream().map(Names::of).toList()),
                        () -> lines.add("the swarm's other services, which no manager has listed"));
        var images = services.stream()
                .map(spec -> tag(spec.getTask().getContainer().getImage()))
                .collect(Collectors.toSet());
        dockers.forEach((host, docker) -> {
            var where = " on " + host.getHostname();
            var contents = docker.getContents();
            if (!docker.hasContents()) {
                lines.add("whatever is" + where + ", which was not checked: " + docker.getProblem());
            }
            add(lines, "volumes with files" + where, contents.getVolumesList().stream());
            add(lines, "stand-alone containers" + where, contents.getContainersList().stream());
            add(
                    lines,
                    "images" + where + " that may be in no registry",
                    contents.getImagesList().stream().filter(image -> !images.contains(tag(image))));
        });
        return lines;
    }

    private void addSwarm(List<String> lines, DockerContents swarm, List<String> leaving) {
        var state = hosts.state();
        add(
                lines,
                "services that have not moved",
                swarm.getServicesList().stream().filter(name -> !leaving.contains(name)));
        add(
                lines,
                "secrets that Muster lacks",
                swarm.getSecretsList().stream()
                        .filter(name -> state.secretNamed(name).isEmpty()));
        add(
                lines,
                "configs that Muster lacks",
                swarm.getConfigsList().stream()
                        .filter(name -> state.configNamed(name).isEmpty()));
    }

    private static String tag(String image) {
        return ImageReference.find(image)
                .map(reference -> reference.name() + ":" + reference.tag().orElse("latest"))
                .orElse(image);
    }

    private static void add(List<String> lines, String title, Stream<String> names) {
        var all = names.sorted().toList();
        if (!all.isEmpty()) {
            lines.add(title + ": " + String.join(", ", all.subList(0, Math.min(all.size(), MAX_NAMES)))
                    + (all.size() > MAX_NAMES ? ", and " + (all.size() - MAX_NAMES) + " more" : ""));
        }
    }
}
