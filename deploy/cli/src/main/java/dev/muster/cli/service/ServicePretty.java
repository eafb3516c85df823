package dev.muster.cli.service;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Durations;
import dev.muster.api.HealthConfig;
import dev.muster.api.Network;
import dev.muster.api.Placement;
import dev.muster.api.PortConfig;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskSpec;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateStatus;
import dev.muster.api.network.PortAddresses;
import dev.muster.api.service.Replicas;
import dev.muster.api.text.LetterCase;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.output.Outline;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.value.Pairs;
import dev.muster.host.DurationText;
import dev.muster.host.SizeText;
import dev.muster.stack.grammar.NanoCpus;
import dev.muster.stack.grammar.Vocabulary;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** {@code service inspect --pretty}: one service in a readable form. */
final class ServicePretty {

    private final Invocation invocation;
    private final Service service;
    private final Outline out = new Outline();

    ServicePretty(Invocation invocation, Service service) {
        this.invocation = invocation;
        this.service = service;
    }

    String render() {
        ServiceSpec spec = service.getSpec();
        out.plain("");
        out.line("ID", service.getId()).line("Name", spec.getAnnotations().getName());
        out.map("Labels", spec.getAnnotations().getLabelsMap(), (key, value) -> key + "=" + value);
        mode(spec);
        updateStatus();
        out.lineIf("Follow Error", service.getFollow().getError());
        out.lineIf("Rolled Back Digests", String.join(", ", service.getFollow().getRolledBackList()));
        placement(spec.getTask().getPlacement());
        if (!Replicas.isJob(spec)) {
            UpdateConfig absent = SpecParts.defaultUpdate();
            update("UpdateConfig", "Update order", spec.hasUpdate() ? spec.getUpdate() : absent);
            update("RollbackConfig", "Rollback order", spec.hasRollback() ? spec.getRollback() : absent);
        }
        container(spec.getTask().getContainer());
        task(spec.getTask());
        out.line("Endpoint Mode", LetterCase.lower(spec.getEndpoint().getMode().name()));
        ports();
        ServiceHooks.print(service, out);
        ServiceRequirements.print(spec, out);
        health(spec.getTask().getContainer());
        return out.toString();
    }

    private void mode(ServiceSpec spec) {
        switch (spec.getModeCase()) {
            case GLOBAL -> out.line("Service Mode", "Global");
            case GLOBAL_JOB -> out.line("Service Mode", "GlobalJob");
            case REPLICATED_JOB -> {
                out.line("Service Mode", "ReplicatedJob");
                var job = spec.getReplicatedJob();
                out.plain(" Max Concurrent:\t" + Replicas.maxConcurrent(job));
                out.plain(" Total Completions:\t" + Replicas.totalCompletions(job));
            }
            case REPLICATED, MODE_NOT_SET -> {
                out.line("Service Mode", "Replicated");
                out.plain(" Replicas:\t" + Replicas.of(spec));
            }
        }
    }

    private void updateStatus() {
        if (!service.hasUpdateStatus() || service.getUpdateStatus().getState() == UpdateStatus.State.UNKNOWN) {
            return;
        }
        UpdateStatus status = service.getUpdateStatus();
        Instant now = invocation.now();
        out.section("UpdateStatus")
                .line("State", LetterCase.lower(status.getState().name()));
        out.lineIf("Started", RelativeTime.ago(status.getStartedAt(), now));
        out.lineIf("Completed", RelativeTime.ago(status.getCompletedAt(), now));
        out.line("Message", status.getMessage()).end();
    }

    private void placement(Placement placement) {
        out.section("Placement");
        if (placement.getConstraintsCount() > 0) {
            out.line("Constraints", placement.getConstraintsList());
        }
        if (placement.getSpreadCount() > 0) {
            out.line(
                    "Preferences",
                    placement.getSpreadList().stream().map(Pairs::preference).toList());
        }
        out.lineIf("Max Replicas Per Node", placement.getMaxReplicas()).end();
    }

    private void update(String title, String order, UpdateConfig config) {
        out.section(title).line("Parallelism", config.getParallelism());
        if (config.hasDelay()) {
            out.line("Delay", DurationText.compact(Durations.duration(config.getDelay())));
        }
        out.line("On failure", LetterCase.lower(config.getFailureAction().name()));
        out.line(
                "Monitoring Period",
                DurationText.compact(Durations.positive(config.getMonitor(), Duration.ofSeconds(5))));
        out.line(
                "Max failure ratio",
                config.getMaxFailureRatio() == 0 ? "0" : Float.toString(config.getMaxFailureRatio()));
        out.line(order, LetterCase.lower(config.getOrder().name()).replace('_', '-'))
                .end();
    }

    private void container(ContainerSpec container) {
        out.section("ContainerSpec").line("Image", container.getImage());
        out.lineIf("Args", String.join(" ", container.getArgsList()));
        out.lineIf("Env", String.join(" ", container.getEnvList()));
        out.lineIf("Dir", container.getDir());
        if (container.hasInit()) {
            out.line("Init", container.getInit());
        }
        out.lineIf("User", container.getUser()).end();
        if (container.getCapabilityAddCount() + container.getCapabilityDropCount() > 0) {
            out.section("Capabilities");
            out.lineIf("Add", String.join(", ", container.getCapabilityAddList()));
            out.lineIf("Drop", String.join(", ", container.getCapabilityDropList()))
                    .end();
        }
        out.map("SysCtls", container.getSysctlsMap(), (key, value) -> key + ": " + value);
        out.list(
                "Ulimits",
                container.getUlimitsList(),
                limit -> limit.getName() + ": " + limit.getSoft() + ":" + limit.getHard());
        files(container);
    }

    private void files(ContainerSpec container) {
        if (container.getMountsCount() > 0) {
            out.section("Mounts");
            container
                    .getMountsList()
                    .forEach(mount -> out.line("Target", mount.getTarget())
                            .line(" Source", mount.getSource())
                            .line(" ReadOnly", mount.getReadOnly())
                            .line(" Type", LetterCase.lower(mount.getType().name())));
            out.end();
        }
        if (container.getConfigsCount() > 0) {
            out.section("Configs");
            container.getConfigsList().stream()
                    .filter(config -> config.hasFile())
                    .forEach(config ->
                            out.line("Target", config.getFile().getName()).line(" Source", config.getConfigName()));
            out.end();
        }
        if (container.getSecretsCount() > 0) {
            out.section("Secrets");
            container
                    .getSecretsList()
                    .forEach(secret ->
                            out.line("Target", secret.getFile().getName()).line(" Source", secret.getSecretName()));
            out.end();
        }
    }

    private void task(TaskSpec task) {
        if (task.hasLogDriver()) {
            out.section("Log Driver").line("Name", task.getLogDriver().getName());
            out.map("LogOpts", task.getLogDriver().getOptionsMap(), (key, value) -> key + ": " + value);
            out.end();
        }
        var resources = task.getResources();
        var reserved = resources.getReservations();
        var limits = resources.getLimits();
        out.section("Resources");
        if (reserved.getNanoCpus() != 0 || reserved.getMemoryBytes() != 0) {
            out.section("Reservations");
            amounts(reserved.getNanoCpus(), reserved.getMemoryBytes());
            out.end();
        }
        if (limits.getNanoCpus() != 0 || limits.getMemoryBytes() != 0 || limits.getPids() != 0) {
            out.section("Limits");
            amounts(limits.getNanoCpus(), limits.getMemoryBytes());
            out.lineIf("PIDs", limits.getPids()).end();
        }
        out.end();
        if (task.getNetworksCount() > 0) {
            Map<String, String> names = networkNames();
            List<String> networks = task.getNetworksList().stream()
                    .map(network -> names.getOrDefault(network.getTarget(), network.getTarget()))
                    .toList();
            out.line("Networks", String.join(" ", networks));
        }
    }

    private Map<String, String> networkNames() {
        Map<String, String> names = new HashMap<>();
        for (Network network : Queries.networks(invocation.daemon())) {
            names.put(network.getId(), network.getSpec().getAnnotations().getName());
        }
        return names;
    }

    private void amounts(long nanoCpus, long memoryBytes) {
        out.lineIf("CPU", nanoCpus == 0 ? "" : NanoCpus.format(nanoCpus));
        out.lineIf("Memory", memoryBytes == 0 ? "" : SizeText.memory(memoryBytes));
    }

    private void ports() {
        if (service.getEndpoint().getPortsCount() == 0) {
            return;
        }
        out.plain("Ports:");
        for (PortConfig port : service.getEndpoint().getPortsList()) {
            out.plain(" PublishedPort = " + PortAddresses.prefix(port) + port.getPublishedPort());
            if (port.getPreferLocal()) {
                out.plain("  Prefer = local");
            }
            out.plain("  Protocol = " + Vocabulary.PORT_PROTOCOL.word(port.getProtocol()));
            out.plain("  TargetPort = " + port.getTargetPort());
            out.plain("  PublishMode = " + Vocabulary.PUBLISH_MODE.word(port.getPublishMode()));
        }
    }

    private void health(ContainerSpec container) {
        if (!container.hasHealthcheck()) {
            return;
        }
        HealthConfig health = container.getHealthcheck();
        out.plain(" Healthcheck:");
        line("Interval", health.getInterval(), Duration.ofSeconds(30));
        out.plain("  Retries:\t" + (health.getRetries() == 0 ? 3 : health.getRetries()));
        line("StartPeriod", health.getStartPeriod(), Duration.ZERO);
        line("Timeout", health.getTimeout(), Duration.ofSeconds(30));
        if (health.getTestCount() > 0) {
            out.plain("  Tests:");
            health.getTestList().forEach(word -> out.plain("\t " + word));
        }
    }

    private void line(String title, com.google.protobuf.Duration duration, Duration absent) {
        out.plain("  " + title + ":\t" + DurationText.compact(Durations.positive(duration, absent)));
    }
}
