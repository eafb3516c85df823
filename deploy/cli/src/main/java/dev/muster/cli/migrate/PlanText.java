package dev.muster.cli.migrate;

import dev.muster.api.GroupPlan;
import dev.muster.api.Migration;
import dev.muster.api.PlanMigrationResponse;
import dev.muster.api.text.ShownText;
import dev.muster.cli.output.Table;
import dev.muster.cli.output.Words;
import dev.muster.host.SizeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The lines that show a plan. Pure. */
final class PlanText {
    /** Docker Swarm has the default ports, 2377 and 4789. */
    private static final String LISTEN = "--listen-addr 0.0.0.0:2477";

    private PlanText() {}

    static boolean isInSwarm(GroupPlan group) {
        return !group.hasStep() || group.getStep() == Migration.Step.RETURNED;
    }

    static boolean isBlocked(GroupPlan group) {
        return isInSwarm(group) && group.getBlockersCount() > 0;
    }

    /** The table and the details of some groups, and what concerns all groups. */
    static List<String> of(PlanMigrationResponse plan, List<GroupPlan> groups) {
        var table = new Table().row(List.of("GROUP", "SERVICES", "VOLUMES", "SWITCH"));
        groups.forEach(group -> table.row(List.of(
                ShownText.line(group.getName()),
                String.valueOf(group.getServicesCount()),
                group.getVolumesCount() + size(group.getVolumesList()),
                ShownText.line(kindOfSwitch(group)))));
        List<String> lines = new ArrayList<>(
                plan.getGroupsCount() == 0
                        ? List.of("The swarm has no services.")
                        : table.render().lines().toList());
        groups.stream().filter(PlanText::isInSwarm).forEach(group -> paragraph(lines, details(group)));
        List<String> general = new ArrayList<>();
        if (plan.getGroupsCount() == 1 && plan.getGroups(0).getServicesCount() > 1 && isInSwarm(plan.getGroups(0))) {
            general.add(
                    "Note: the whole swarm is one group, so all services move together. Networks, volumes or a stack connect them.");
        }
        plan.getNotesList().forEach(note -> general.add("Note: " + note));
        plan.getBlockersList().forEach(blocker -> general.add("Blocked: " + blocker));
        paragraph(lines, general);
        paragraph(lines, setUp(plan));
        return lines;
    }

    private static void paragraph(List<String> lines, List<String> more) {
        if (!more.isEmpty()) {
            lines.add("");
            lines.addAll(more);
        }
    }

    private static String size(List<GroupPlan.Volume> volumes) {
        if (volumes.stream().noneMatch(GroupPlan.Volume::hasBytes)) {
            return "";
        }
        return (volumes.stream().allMatch(GroupPlan.Volume::hasBytes) ? " (" : " (at least ")
                + SizeText.onDisk(
                        volumes.stream().mapToLong(GroupPlan.Volume::getBytes).sum()) + ")";
    }

    private static String kindOfSwitch(GroupPlan group) {
        if (!isInSwarm(group)) {
            return Steps.words(group.getStep());
        }
        if (isBlocked(group)) {
            return "blocked";
        }
        int reasons = group.getPauseReasonsCount();
        return reasons == 0
                ? "without a pause"
                : "with a pause: " + group.getPauseReasons(0) + (reasons > 1 ? ", and " + (reasons - 1) + " more" : "");
    }

    private static List<String> details(GroupPlan group) {
        List<String> lines = new ArrayList<>();
        lines.add(group.getName() + ": "
                + group.getServicesList().stream()
                        .map(service -> service.getAnnotations().getName())
                        .collect(Collectors.joining(", ")));
        if (group.getPauseReasonsCount() > 1) {
            lines.add("  Pause: " + String.join("; ", group.getPauseReasonsList()));
        }
        for (var volume : group.getVolumesList()) {
            lines.add("  Volume: " + volume.getName() + size(List.of(volume))
                    + (volume.getHostsCount() == 0 ? "" : " on " + String.join(", ", volume.getHostsList()))
                    + (volume.getNeedsCopy()
                            ? " needs a copy, because Muster's volumes are on another file system"
                            : "")
                    + (volume.getReplaces().isEmpty() ? "" : ": " + volume.getReplaces()));
        }
        group.getImagesList().stream()
                .filter(image -> !image.getPullable())
                .forEach(
                        image -> lines.add(
                                "  Image: " + Words.image(image.getName()) + " cannot be pulled (" + image.getProblem()
                                        + "). `run` tries your `docker login`, and otherwise shares it, if this host's Docker has it"));
        group.getNotesList().forEach(note -> lines.add("  Note: " + note));
        group.getAcceptedList().forEach(difference -> lines.add("  Accepted: " + difference));
        group.getBlockersList().forEach(blocker -> lines.add("  Blocked: " + blocker));
        if (group.getToAcceptCount() > 1) {
            lines.add("  To accept all these differences: --accept "
                    + String.join(" --accept ", group.getToAcceptList()));
        }
        return lines;
    }

    private static List<String> setUp(PlanMigrationResponse plan) {
        List<String> lines = new ArrayList<>();
        if (!plan.getHasCluster()) {
            lines.add("There is no Muster cluster yet, so the checks of images, names and other hosts come later.");
            lines.add("Give this host's daemon the option --open-firewall, create the cluster, and plan again:");
            lines.add("  muster swarm init " + LISTEN + " --data-path-port 4889");
        }
        if (plan.getMissingHostsCount() > 0) {
            lines.add("Add the swarm's other hosts (managers with --role manager): "
                    + plan.getMissingHostsList().stream()
                            .map(PlanMigrationResponse.Host::getHostname)
                            .collect(Collectors.joining(", ")));
            lines.add("  muster node add --open-firewall " + LISTEN
                    + plan.getMissingHostsList().stream()
                            .map(host -> " root@" + address(host))
                            .collect(Collectors.joining()));
        }
        return lines;
    }

    /** Docker sometimes lists a manager with the address 0.0.0.0. */
    private static String address(PlanMigrationResponse.Host host) {
        return Set.of("", "0.0.0.0").contains(host.getAddress()) ? host.getHostname() : host.getAddress();
    }
}
