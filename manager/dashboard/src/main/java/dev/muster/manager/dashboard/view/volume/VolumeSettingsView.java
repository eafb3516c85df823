package dev.muster.manager.dashboard.view.volume;

import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.manager.dashboard.form.VolumeForm;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.UsedBy;
import dev.muster.manager.dashboard.view.form.FormView;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.state.ClusterState;
import dev.muster.rpc.UserRole;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The page of a volume's backups and standby copy. They are labels in the mounts of the services that use it. Pure.
 *
 * @param form empty if it cannot have these labels; the summary says why
 */
public record VolumeSettingsView(Summary summary, String name, Optional<FormView> form) implements PageView {
    /** Each gets a plan of its own after each edit. */
    public static final int MAX_SERVICES = 20;

    private record User(Service service, VolumeForm.Use use) {}

    /** Empty if there is no such volume. */
    public static Optional<VolumeSettingsView> of(PageModel model, String name, UserRole role) {
        ClusterState state = model.state();
        var services = VolumesView.uses(state)
                .getOrDefault(name, new VolumesView.Use())
                .services();
        if (services.isEmpty() && VolumeView.of(model, name).isEmpty()) {
            return Optional.empty();
        }
        List<User> users = services.stream()
                .flatMap(service -> source(state, service, name).stream()
                        .map(source -> new User(service, new VolumeForm.Use(service.getSpec(), source))))
                .sorted(Comparator.comparing((User user) -> user.use().labels().isEmpty())
                        .thenComparing(user -> Names.of(user.service())))
                .toList();
        String title = "Backups of " + name;
        if (users.isEmpty() || users.size() > MAX_SERVICES) {
            String reason = users.isEmpty()
                    ? "No service mounts it as a volume on a node's disk. Only such a volume can have regular backups and a standby copy."
                    : "More than " + MAX_SERVICES
                            + " services mount it. Change it in the stack file, or in the settings of one service.";
            return Optional.of(
                    new VolumeSettingsView(new Summary(Mark.NEUTRAL, title, reason, title), name, Optional.empty()));
        }
        var names =
                UsedBy.of(users.stream().map(user -> Names.of(user.service())).toList());
        return Optional.of(new VolumeSettingsView(
                new Summary(
                        Mark.NEUTRAL,
                        title,
                        "These settings are stored with the mount in " + names.text() + ".",
                        title),
                name,
                Optional.of(form(state, name, users, role.includes(UserRole.OPERATOR)))));
    }

    /** The volume's name as the service's mount has it. */
    private static Optional<String> source(ClusterState state, Service service, String name) {
        var revision = state.revision(service.getId(), service.getRevision()).orElseThrow();
        return service.getSpec().getTask().getContainer().getMountsList().stream()
                .filter(HomeVolumes::isLocal)
                .map(Mount::getSource)
                .filter(source -> source.equals(name)
                        || (source.contains("{{")
                                && state.tasksByService(service.getId()).stream()
                                        .anyMatch(task -> HomeVolumes.name(revision, source, task.getSlot())
                                                .equals(Optional.of(name)))))
                .findFirst();
    }

    private static FormView form(ClusterState state, String name, List<User> users, boolean may) {
        Map<String, String> fields = new LinkedHashMap<>(Map.of("volume", name));
        for (int i = 0; i < users.size(); i++) {
            Service service = users.get(i).service();
            fields.put("service." + i, service.getId());
            fields.put("version." + i, Long.toString(service.getMeta().getVersion()));
            fields.put("source." + i, users.get(i).use().source());
        }
        User first = users.getFirst();
        String source = first.use().source();
        String note = FormView.inherited(first.service().getSpec(), source)
                + (source.equals(name) ? "" : "The settings apply to the volumes of all tasks. ")
                + (users.stream().map(user -> user.use().labels()).distinct().count() == 1
                        ? ""
                        : "The services have different settings for it. These are those of " + Names.of(first.service())
                                + "; all get what you edit.");
        return new FormView(
                "/volumes/" + name,
                users.stream()
                        .map(user -> user.service().getId() + user.service().getSpecChangedAfter())
                        .toList()
                        .toString(),
                "/do/plan-volume-settings",
                fields,
                List.of(new VolumeForm(users.stream().map(User::use).toList()).section()),
                "backups",
                Map.of(),
                _ -> may,
                may
                        ? "The plan appears here as you edit. Nothing changes until you save it."
                        : "This needs the role operator.",
                FormView.notices(state),
                Map.of(source, new FormView.VolumeNote(note, "")),
                Map.of());
    }
}
