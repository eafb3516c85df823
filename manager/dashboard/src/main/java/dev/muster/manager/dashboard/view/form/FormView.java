package dev.muster.manager.dashboard.view.form;

import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.volume.NestedMounts;
import dev.muster.manager.dashboard.form.Input;
import dev.muster.manager.monitoring.health.StorageHealth;
import dev.muster.manager.route.RouteConflicts;
import dev.muster.manager.route.RouteNodes;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.state.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A form with its plan beside it. Pure.
 *
 * @param draft the name of its draft
 * @param state differs whenever the stored settings differ
 * @param planPath the action that computes the plan
 * @param fields the hidden fields: what is changed, and which version of it is shown
 * @param open the id of the section that is open at first; empty if none is
 * @param objects the names to choose from, by kind. A kind that has too many is missing: its names are typed
 * @param editable whether the reader may change the field or row of this name
 * @param advice what the plan says while nothing is edited
 * @param notices what the cluster lacks for its sections
 * @param volumes what there is to know about each volume, by its name
 * @param loads the present values of targets, by the name of the target's field
 */
public record FormView(
        String draft,
        String state,
        String planPath,
        Map<String, String> fields,
        List<Input.Section> sections,
        String open,
        Map<String, List<String>> objects,
        Predicate<String> editable,
        String advice,
        List<Notice> notices,
        Map<String, VolumeNote> volumes,
        Map<String, Load> loads) {

    /**
     * A remark above a volume's fields.
     *
     * @param link to the volume's own settings; empty if they would add nothing
     */
    public record VolumeNote(String text, String link) {}

    /**
     * The present load of each task.
     *
     * @param value the number that the text begins with; empty if it is not measured
     */
    public record Load(String value, String text) {}

    /**
     * A warning above the fields of a section.
     *
     * @param section its id
     * @param action the text of the link to the page that fixes it
     */
    public record Notice(String section, String text, String action, String link) {}

    public static List<Notice> notices(ClusterState state) {
        List<Notice> notices = new ArrayList<>();
        if (!StorageHealth.hasTarget(state)) {
            notices.add(new Notice(
                    "backups",
                    "The cluster has no backup target, so no backup can be made.",
                    "Set a backup target",
                    "/settings#backups"));
        }
        if (RouteNodes.settings(state).getAcme().getEmail().isEmpty()) {
            notices.add(new Notice(
                    "routes",
                    "Automatic certificates are off, so a route that asks for one gets none.",
                    "Set up certificates",
                    "/settings#certificates"));
        }
        takenPort(state).ifPresent(notices::add);
        return notices;
    }

    /** The first service that publishes a port of the proxy. No route can be saved while there is one. */
    private static Optional<Notice> takenPort(ClusterState state) {
        var settings = RouteNodes.settings(state);
        return state.services().values().stream()
                .filter(service -> !service.getPendingDelete())
                .map(Service::getSpec)
                .filter(spec -> RouteConflicts.publishedPort(settings, spec).isPresent())
                .map(Names::of)
                .findFirst()
                .map(name -> new Notice(
                        "routes",
                        "Routes need the ports " + settings.getHttpPort() + " and " + settings.getHttpsPort() + ", so "
                                + name + " must stop publishing them. A route can take their place.",
                        "Change the ports of " + name,
                        "/services/" + name + "/settings#ports"));
    }

    public List<Notice> noticesOf(String section) {
        return notices.stream()
                .filter(notice -> notice.section().equals(section))
                .toList();
    }

    /** The common sections, and then the others if there are any. */
    public List<List<Input.Section>> panels() {
        return Stream.of(true, false)
                .map(common -> sections.stream()
                        .filter(section -> section.common() == common)
                        .toList())
                .filter(panel -> !panel.isEmpty())
                .toList();
    }

    public boolean may(String field) {
        return editable.test(field);
    }

    /** The lists of values that fields suggest. */
    public List<List<String>> suggestions() {
        return sections.stream()
                .flatMap(Input.Section::inputs)
                .filter(input ->
                        input.choices().isEmpty() && !input.style().words().isEmpty())
                .map(input -> input.style().words())
                .distinct()
                .toList();
    }

    /** The id of such a list. */
    public static String listId(List<String> suggestions) {
        return "words-" + Integer.toHexString(suggestions.hashCode());
    }

    /** Says that a volume gets labels from another; empty if it is mounted in none. */
    public static String inherited(ServiceSpec spec, String source) {
        List<Mount> mounts = spec.getTask().getContainer().getMountsList();
        return mounts.stream()
                .filter(mount -> mount.getSource().equals(source) && HomeVolumes.staysWhereItIs(mount))
                .flatMap(mount -> NestedMounts.around(mounts, mount.getTarget()).stream())
                .filter(NestedMounts::isNamedVolume)
                .findFirst()
                .map(outer ->
                        "It is mounted inside " + outer.getSource() + ", and takes from it what is not set here. ")
                .orElse("");
    }
}
