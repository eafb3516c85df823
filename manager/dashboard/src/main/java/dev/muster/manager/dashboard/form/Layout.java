package dev.muster.manager.dashboard.form;

import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.ServiceSpec;
import dev.muster.api.label.AutoscaleSpec;
import dev.muster.api.label.Label;
import dev.muster.api.label.LabelTopic;
import dev.muster.api.label.Labels;
import dev.muster.api.label.RouteLabels;
import dev.muster.api.service.Replicas;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Which parts a service's form has, and in which sections.
 *
 * @param networkNames see {@link ServiceForm}
 */
record Layout(ServiceSpec spec, boolean creates, UnaryOperator<String> networkNames) {
    private static final int MAX_VOLUMES = 20;

    /** The sections that most services need. They come first. */
    static final Set<String> COMMON =
            Set.of("image", "environment", "secrets", "routes", "ports", "mounts", "backups", "scaling", "schedule");

    /** See {@link Input.Block}. */
    record Block(String id, String title, String note, String volume, List<Part> parts) {
        Block(String id, String title, String note, List<Part> parts) {
            this(id, title, note, "", parts);
        }

        Input.Block shown(ServiceSpec spec) {
            List<Input> inputs = new ArrayList<>();
            List<Input.Rows> lists = new ArrayList<>();
            for (Part part : parts) {
                switch (part) {
                    case Setting setting -> inputs.add(setting.field().input("", spec, "", false));
                    case NewestImage _ -> inputs.add(NewestImage.INPUT);
                    case Table<?> table -> lists.add(table.shown(spec));
                }
            }
            return new Input.Block(id, title, note, volume, inputs, lists);
        }
    }

    /** @param unset the summary while nothing is set */
    record Group(String id, String title, String unset, List<Block> blocks) {}

    private static Group group(String id, String title, String unset, Block... blocks) {
        return new Group(
                id,
                title,
                unset,
                Stream.of(blocks).filter(block -> !block.parts().isEmpty()).toList());
    }

    private static Block block(String note, List<Part> parts) {
        return new Block("", "", note, parts);
    }

    private static Block block(Part... parts) {
        return block("", List.of(parts));
    }

    List<Group> groups() {
        String hidden = creates ? "" : "Values are hidden. An empty field keeps its value.";
        var schedule = block(
                creates ? "This applies to jobs. The mode is under Container." : "",
                declared(LabelTopic.SCHEDULE).parts());
        return Stream.of(
                        image(),
                        group(
                                "environment",
                                "Environment",
                                "No variables",
                                block(hidden, List.of(Tables.environment()))),
                        group("secrets", "Secrets", "None", block(Tables.secrets())),
                        group("routes", "Routes", "No routes", block(RouteTable.routes()), declared(LabelTopic.ROUTES)),
                        group("ports", "Ports", "None published", block(Tables.ports())),
                        group("mounts", "Mounts", "None", block(Tables.mounts())),
                        backups(),
                        scaling(),
                        group("schedule", "Schedule", "No schedule", schedule),
                        release(),
                        group("configs", "Configs", "None", block(Tables.configs())),
                        group("networks", "Networks", "None", block(Tables.networks(networkNames))),
                        group(
                                "resources",
                                "Resources",
                                "No limits",
                                block("These apply to each task.", Settings.resources())),
                        placement(),
                        group(
                                "health",
                                "Health check",
                                "As in the image",
                                block("", Settings.health()),
                                declared(LabelTopic.HEALTH)),
                        group("restarts", "Restarts", "Always, after 5s", block("", Settings.restart())),
                        failover(),
                        labels())
                .filter(group -> !group.blocks().isEmpty())
                .toList();
    }

    private Group image() {
        var image = Settings.image().styled(Input.Kind.WIDE, "");
        List<Part> parts = new ArrayList<>(
                creates
                        ? List.of(
                                Settings.name().styled(Input.Kind.WIDE, ""),
                                image,
                                Settings.mode().styled(Input.Kind.WIDE, "This cannot be changed later"))
                        : List.of(image, new NewestImage()));
        parts.add(Settings.arguments()
                .styled(Input.Kind.COMMAND, "Runs without a shell, after the entrypoint if there is one"));
        parts.add(Settings.entrypoint().styled(Input.Kind.WIDE, "The program that gets the command as its arguments"));
        return group("image", "Container", "", block("", parts));
    }

    private Group release() {
        return group(
                "release",
                "Release",
                "No hooks",
                declared(LabelTopic.RELEASE),
                new Block("update", "Update policy", "", Replicas.isJob(spec) ? List.of() : Settings.update()),
                new Block(
                        "hooks",
                        "Hooks",
                        "pre_start runs before new tasks start, with their entrypoint. If it fails, the old tasks stay."
                                + " post_start and pre_stop run in each task.",
                        HookTables.all()));
    }

    private Group scaling() {
        List<Part> parts = new ArrayList<>(declared(LabelTopic.SCALING).parts());
        if (!Replicas.isGlobal(spec)) {
            var replicas = Settings.replicas(creates);
            parts.add(
                    Math.min(1, parts.size()),
                    parts.isEmpty()
                            ? replicas
                            : replicas.with(field -> field.when(AutoscaleSpec.LABEL.key(), LabelFields.OFF)));
        }
        return group("scaling", "Scaling", "", block("", parts));
    }

    private Group backups() {
        List<Block> blocks = new ArrayList<>();
        if (creates) {
            blocks.add(new Block("", "Each named volume", "", "*", DeclaredSettings.ofVolume("volume.", "")));
        }
        for (String name :
                DeclaredSettings.volumes(spec).stream().limit(MAX_VOLUMES).toList()) {
            String prefix = "volume." + Integer.toHexString(name.hashCode()) + ".";
            blocks.add(new Block("", "Volume " + name, "", name, DeclaredSettings.ofVolume(prefix, name)));
        }
        if (!blocks.isEmpty() || labelsOn(LabelTopic.BACKUPS).stream().anyMatch(label -> label.isIn(spec))) {
            int more = DeclaredSettings.volumes(spec).size() - MAX_VOLUMES;
            blocks.add(block(
                    more > 0 ? more + " more volumes have their settings on their own pages." : "",
                    declared(LabelTopic.BACKUPS).parts()));
        }
        return new Group("backups", "Backups", "No backups", blocks);
    }

    private Group failover() {
        var note = "Each local volume needs a standby copy. For shared storage, enter 0s.";
        return group(
                "failover",
                "Failover",
                "Off",
                block(note, declared(LabelTopic.FAILOVER).parts()));
    }

    private Group placement() {
        List<Part> parts = new ArrayList<>(declared(LabelTopic.PLACEMENT).parts());
        if (!Replicas.isGlobal(spec)) {
            parts.add(Settings.replicasPerNode());
        }
        parts.addAll(List.of(Tables.constraints(), Tables.preferences()));
        return group("placement", "Placement", "Any node", block("", parts));
    }

    private Group labels() {
        var withFields = Labels.ofServices().map(Label::key).toList();
        var others = Tables.serviceLabels()
                .showing(label -> !RouteLabels.isKey(label.getKey()) && !withFields.contains(label.getKey()));
        return group("labels", "Labels", "None", block(others, Tables.containerLabels()), declared(LabelTopic.OTHER));
    }

    private Block declared(LabelTopic topic) {
        return block("", DeclaredSettings.of(labelsOn(topic), spec));
    }

    /** A new service may still become a job. */
    private List<Label<?>> labelsOn(LabelTopic topic) {
        var job = spec.toBuilder()
                .setReplicatedJob(ReplicatedJobMode.getDefaultInstance())
                .build();
        return DeclaredSettings.labels(topic, creates ? List.of(spec, job) : List.of(spec));
    }
}
