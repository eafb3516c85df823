package dev.muster.manager.dashboard.form;

import dev.muster.api.DeviceRequest;
import dev.muster.api.Durations;
import dev.muster.api.Names;
import dev.muster.api.ServiceSpec;
import dev.muster.api.UpdateConfig;
import dev.muster.api.container.DeviceRequests;
import dev.muster.api.image.ImageReference;
import dev.muster.api.service.Replicas;
import dev.muster.api.text.SyntaxFailure;
import dev.muster.host.DurationText;
import dev.muster.stack.grammar.ServiceMode;
import dev.muster.stack.grammar.ShellWords;
import dev.muster.stack.grammar.Vocabulary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The single values of a spec that the form can change. */
final class Settings {
    /** The fields that {@link #pace} sums up. */
    static final List<String> IN_PACE = List.of("update-parallelism", "update-delay");

    private static final String HEALTH = "task.container.healthcheck.";
    private static final List<String> NO_CHECK = List.of("NONE");

    private Settings() {}

    /** @param unset the flag's value for an empty field */
    private static Setting at(String path, Format format, String flag, String label, String hint, String unset) {
        return Setting.flag(Field.at(path, format, flag, label, hint), unset);
    }

    /** When a service is created, the image and the arguments have no flags: they end the command. */
    private static Setting flagOfUpdate(Field<ServiceSpec> field) {
        return new Setting(field, (edit, text) -> {
            if (!edit.creates) {
                edit.flag(field.name(), text);
            }
        });
    }

    static Setting name() {
        Field<ServiceSpec> name = Field.at("annotations.name", Format.TEXT, "name", "Name", "");
        return Setting.flag(
                name.then(spec -> {
                    Names.problemOfService(Names.of(spec)).ifPresent(problem -> {
                        throw new SyntaxFailure(problem);
                    });
                    return spec;
                }),
                "");
    }

    /** The image is shown without its digest, which stays as long as the name does. */
    static Setting image() {
        return flagOfUpdate(
                Field.text("image", "Image", Field.EXAMPLE + "nginx:1.27", Settings::imageName, Settings::withImage));
    }

    static String imageName(ServiceSpec spec) {
        String image = spec.getTask().getContainer().getImage();
        return image.replaceFirst("(:[^/@]*)@.*", "$1");
    }

    private static ServiceSpec withImage(ServiceSpec before, String text) {
        if (text.isBlank()) {
            throw new SyntaxFailure("this is required");
        }
        String image;
        try {
            image = ImageReference.parse(text.strip()).familiar();
        } catch (IllegalArgumentException e) {
            throw new SyntaxFailure(String.valueOf(e.getMessage()));
        }
        return image.equals(ImageReference.familiar(imageName(before))) ? before : withUnpinned(before, image);
    }

    static ServiceSpec withUnpinned(ServiceSpec before, String image) {
        var spec = before.toBuilder();
        spec.getTaskBuilder().getContainerBuilder().setImage(image);
        // The platforms belong to the image: the manager looks them up again.
        if (before.getTask().hasPlacement()) {
            spec.getTaskBuilder().getPlacementBuilder().clearPlatforms();
        }
        return spec.build();
    }

    static Setting arguments() {
        return flagOfUpdate(Field.at("task.container.args", Format.WORDS, "args", "Command", "as in the image"));
    }

    static Setting entrypoint() {
        return at("task.container.command", Format.WORDS, "entrypoint", "Entrypoint", "as in the image", "");
    }

    static Setting mode() {
        var modes = Vocabulary.SERVICE_MODE;
        return Setting.flag(
                        new Field<>("mode", "Mode", "", modes.words(), Replicas::mode, (before, word) -> {
                            var spec = before.toBuilder();
                            modes.find(word)
                                    .orElseThrow(() -> new SyntaxFailure("expected " + modes.choice()))
                                    .put(spec, Optional.empty(), Optional.empty());
                            return spec.build();
                        }),
                        "replicated")
                .worded(Map.of(
                        "replicated", "Service: keeps running",
                        "global", "Service on every node",
                        "replicated-job", "Job: runs once, or on a schedule",
                        "global-job", "Job on every node"));
    }

    static Setting replicas(boolean creates) {
        return Setting.flag(
                Field.text("replicas", "Replicas", "", spec -> Long.toString(Replicas.slots(spec)), (before, text) -> {
                    requireNotGlobal(before);
                    long count = Format.number(text.strip(), Integer.MAX_VALUE);
                    var spec = before.toBuilder();
                    if (count == Replicas.slots(before)) {
                        return before;
                    } else if (!before.hasReplicatedJob()) {
                        spec.getReplicatedBuilder().setReplicas(count);
                    } else if (creates) {
                        ServiceMode.REPLICATED_JOB.put(spec, Optional.of(count), Optional.empty());
                    } else {
                        spec.getReplicatedJobBuilder().setTotalCompletions(count);
                    }
                    return spec.build();
                }),
                "");
    }

    private static ServiceSpec requireNotGlobal(ServiceSpec spec) {
        if (Replicas.isGlobal(spec)) {
            throw new SyntaxFailure("a global service has one task on each node");
        }
        return spec;
    }

    static Setting replicasPerNode() {
        Field<ServiceSpec> field = Field.at(
                "task.placement.max_replicas", Format.COUNT, "replicas-max-per-node", "Replicas per node", "no limit");
        return Setting.flag(field.then(Settings::requireNotGlobal), "0");
    }

    static List<Part> resources() {
        String limits = "task.resources.limits.";
        String reserved = "task.resources.reservations.";
        return List.of(
                at(limits + "nano_cpus", Format.CPUS, "limit-cpu", "CPU limit", "no limit", "0")
                        .withUnit("cores")
                        .help("A task is slowed down above it"),
                at(limits + "memory_bytes", Format.MEMORY, "limit-memory", "Memory limit", "no limit", "0")
                        .help("Such as 512M or 2G. A task is killed above it"),
                at(reserved + "nano_cpus", Format.CPUS, "reserve-cpu", "Reserved CPUs", "none", "0")
                        .withUnit("cores")
                        .help("A task goes only to a node with this much left"),
                at(reserved + "memory_bytes", Format.MEMORY, "reserve-memory", "Reserved memory", "none", "0")
                        .help("The same for memory, such as 256M"),
                at(limits + "pids", Format.COUNT, "limit-pids", "Process limit", "no limit", "0")
                        .help("Threads count too"),
                Setting.flag(Field.text("gpus", "GPUs", "none", Settings::gpus, Settings::withGpus), "none")
                        .help("A number to reserve, or all to share them"));
    }

    static String gpus(ServiceSpec spec) {
        return String.join(", ", DeviceRequests.gpus(spec.getTask())).replaceAll("^(\\d+) gpu$|^gpu=(all)$", "$1$2");
    }

    private static ServiceSpec withGpus(ServiceSpec before, String text) {
        String count = text.strip();
        if (!count.matches("(all|[1-9][0-9]{0,8})?")) {
            throw new SyntaxFailure("expected a count, or all. For a vendor or for names, use a stack file or --gpus");
        }
        var spec = before.toBuilder();
        DeviceRequests.removeGpus(spec.getTaskBuilder());
        if (!count.isEmpty()) {
            DeviceRequests.add(
                    DeviceRequest.newBuilder()
                            .setCount(count.equals("all") ? DeviceRequests.ALL : Long.parseLong(count))
                            .build(),
                    spec.getTaskBuilder());
        }
        return spec.build();
    }

    static List<Part> health() {
        return List.of(
                healthSwitch(),
                healthCommand().styled(Input.Kind.COMMAND, "Exit code 0 is healthy"),
                health("interval", Format.TIME, "Interval", "30s")
                        .withUnit("sec")
                        .help("Between two checks"),
                health("timeout", Format.TIME, "Timeout", "30s").withUnit("sec").help("A slower check fails"),
                health("retries", Format.SMALL_COUNT, "Retries", "3")
                        .help("Failures in a row that make a task unhealthy"),
                health("start_period", Format.TIME, "Start period", "0s")
                        .withUnit("sec")
                        .help("Failures do not count while a task starts"),
                health("start_interval", Format.TIME, "Start interval", "5s")
                        .withUnit("sec")
                        .help("Between two checks in the start period"));
    }

    private static Setting health(String name, Format format, String label, String hint) {
        Field<ServiceSpec> field = Field.at(HEALTH + name, format, "health-" + name.replace('_', '-'), label, hint);
        return Setting.flag(field.then(Settings::requireCheck), "0");
    }

    private static List<String> test(ServiceSpec spec) {
        return spec.getTask().getContainer().getHealthcheck().getTestList();
    }

    private static ServiceSpec withTest(ServiceSpec before, List<String> test) {
        if (test.equals(test(before))) {
            return before;
        }
        var spec = before.toBuilder();
        spec.getTaskBuilder()
                .getContainerBuilder()
                .getHealthcheckBuilder()
                .clearTest()
                .addAllTest(test);
        return spec.build();
    }

    private static ServiceSpec requireCheck(ServiceSpec spec) {
        if (test(spec).equals(NO_CHECK)) {
            throw new SyntaxFailure("the health check is switched off");
        }
        return spec;
    }

    private static Setting healthSwitch() {
        Format off = Format.either("on", "off");
        return new Setting(
                new Field<>(
                        "healthcheck",
                        "Health check",
                        "",
                        off.choices(),
                        spec -> off.show().apply(test(spec).equals(NO_CHECK)),
                        (spec, word) -> withTest(spec, (Boolean) off.parse().apply(word) ? NO_CHECK : List.of())),
                Settings::switchHealth);
    }

    private static void switchHealth(Edit edit, String word) {
        boolean off = word.equals("off");
        edit.flags.addAll(off ? List.of("--no-healthcheck") : List.of("--health-cmd", ""));
        var check = edit.before.getTask().getContainer().getHealthcheck();
        if (off && !check.toBuilder().clearTest().getAllFields().isEmpty()) {
            edit.notes.add("The health check keeps its times and retries. The command would remove them.");
        }
    }

    /** A check that runs without a shell stays such a one: the image may have no shell. */
    private static Setting healthCommand() {
        return new Setting(
                Field.text(
                        "health-cmd", "Health command", "as in the image", Settings::testLine, Settings::withTestLine),
                (edit, text) -> {
                    edit.flag("health-cmd", text);
                    if (isDirect(edit.spec)) {
                        edit.notes.add(
                                "The health check still runs without a shell. With the command, it would need one.");
                    }
                });
    }

    private static boolean isDirect(ServiceSpec spec) {
        return test(spec).indexOf("CMD") == 0;
    }

    private static String testLine(ServiceSpec spec) {
        List<String> words = test(spec).stream().skip(1).toList();
        return isDirect(spec) ? ShellWords.join(words) : String.join(" ", words);
    }

    private static ServiceSpec withTestLine(ServiceSpec spec, String text) {
        List<String> test = new ArrayList<>();
        if (!text.isBlank()) {
            test.add(isDirect(spec) ? "CMD" : "CMD-SHELL");
            test.addAll(isDirect(spec) ? Commands.words(text) : List.of(text.strip()));
        }
        return withTest(requireCheck(spec), test);
    }

    static List<Part> restart() {
        String policy = "task.restart.";
        var conditions = Format.of(Vocabulary.RESTART_CONDITION);
        return List.of(
                at(policy + "condition", conditions, "restart-condition", "Restart condition", "", "any")
                        .worded(Map.of("any", "Always", "on-failure", "On failure", "none", "Never")),
                at(policy + "delay", Format.TIME, "restart-delay", "Restart delay", "5s", "5s")
                        .withUnit("sec")
                        .help("Before the next task starts"),
                at(policy + "max_attempts", Format.COUNT, "restart-max-attempts", "Attempts", "no limit", "0")
                        .help("After these, the task stays down"),
                at(policy + "window", Format.TIME, "restart-window", "Restart window", "all time", "0s")
                        .withUnit("sec")
                        .help("Only attempts within this time count"));
    }

    static List<Part> update() {
        return List.of(
                update("parallelism", Format.COUNT, "Tasks at a time", "all", "0"),
                update("delay", Format.TIME, "Update delay", "0s", "0s")
                        .withUnit("sec")
                        .help("Before the next tasks are replaced"),
                update("order", Format.of(Vocabulary.UPDATE_ORDER), "Order", "", "stop-first")
                        .worded(Map.of("stop-first", "Stop first", "start-first", "Start first"))
                        .help("Starting first avoids a gap, but both tasks run for a moment"),
                update("failure_action", Format.of(Vocabulary.FAILURE_ACTION), "After a failure", "", "pause")
                        .worded(Map.of("pause", "Pause", "continue", "Continue", "rollback", "Roll back")),
                update("monitor", Format.TIME, "Watch new tasks for", "5s", "0s")
                        .withUnit("sec")
                        .help("A task that ends within this time is a failure"),
                update("max_failure_ratio", Format.RATIO, "Max failure ratio", "0", "0")
                        .help("With 0.2, one in five tasks may fail"));
    }

    /** Such as {@code Rolling update, 1 at a time, 10s apart}. */
    static String pace(ServiceSpec spec) {
        var policy = withPolicy(spec).getUpdate();
        var delay = Durations.duration(policy.getDelay());
        return policy.getParallelism() == 0
                ? "Update of all tasks at once"
                : "Rolling update, " + policy.getParallelism() + " at a time"
                        + (delay.isZero() ? "" : ", " + DurationText.compact(delay) + " apart");
    }

    private static Setting update(String name, Format format, String label, String hint, String unset) {
        Field<ServiceSpec> field = Field.at("update." + name, format, "update-" + name.replace('_', '-'), label, hint);
        return Setting.flag(
                new Field<>(
                        field.name(),
                        label,
                        hint,
                        field.choices(),
                        spec -> field.read().apply(withPolicy(spec)),
                        (spec, text) -> {
                            if (Replicas.isJob(spec)) {
                                throw new SyntaxFailure("a job has no update policy");
                            }
                            ServiceSpec after = field.write().apply(withPolicy(spec), text);
                            return after.equals(withPolicy(spec)) ? spec : after;
                        }),
                unset);
    }

    /** Without a policy, one task is replaced at a time. An empty policy would replace all at once. */
    static ServiceSpec withPolicy(ServiceSpec spec) {
        return spec.hasUpdate()
                ? spec
                : spec.toBuilder()
                        .setUpdate(UpdateConfig.newBuilder().setParallelism(1))
                        .build();
    }
}
