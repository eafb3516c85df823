package dev.muster.api.label;

import dev.muster.api.EndpointSpec;
import dev.muster.api.Mount;
import dev.muster.api.PublishMode;
import dev.muster.api.Replicas;
import dev.muster.api.ServiceSpec;
import dev.muster.api.ShownText;
import dev.muster.api.SyntaxFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The label {@code muster.canary}: an update begins with additional tasks, and waits for their promotion.
 *
 * @param tasks how many; empty: one for each replica
 * @param trafficPercent their share together; empty: each gets as much as any task
 * @param promote the time without faults after which they are promoted; empty: a person promotes them
 * @param keep how long the old tasks stay after the promotion, without clients
 * @param errorsPercent by how much their share of errors may exceed that of the old tasks
 * @param preview the host name that reaches only them
 */
public record CanarySpec(
        Optional<Integer> tasks,
        Optional<Integer> trafficPercent,
        Optional<Duration> promote,
        Optional<Duration> keep,
        double errorsPercent,
        Optional<String> preview) {
    public static final Label<CanarySpec> LABEL = new Label<>("muster.canary", CanarySpec::parse);

    /** All canaries are promoted in one change set. */
    public static final int MAX_TASKS = 1000;

    private static final List<String> OPTIONS = List.of("tasks", "traffic", "promote", "keep", "errors", "preview");

    /** The settings of an open trial. They were checked when it began. */
    public static CanarySpec ofTrial(ServiceSpec service) {
        return parse(service.getAnnotations().getLabelsOrThrow(LABEL.key()));
    }

    private static CanarySpec parse(String text) {
        var options = new Options(text, OPTIONS);
        var tasks = options.text("tasks").orElse("1");
        return new CanarySpec(
                tasks.equalsIgnoreCase("all")
                        ? Optional.empty()
                        : Optional.of(Options.number("tasks", tasks, 1, MAX_TASKS)),
                options.text("traffic")
                        .map(value -> (int) percent("traffic", value, "", "a whole percentage such as 5%")),
                options.duration("promote", "0s", "720h"),
                options.duration("keep", "1s", "720h"),
                percent("errors", options.text("errors").orElse("2%"), "([.][0-9]{1,3})?", "a percentage such as 0.5%"),
                options.text("preview").map(CanarySpec::host));
    }

    private static CanarySpec parse(String text, ServiceSpec service) {
        var spec = parse(text);
        spec.obstacle(service).ifPresent(obstacle -> {
            throw new SyntaxFailure(obstacle);
        });
        return spec;
    }

    private Optional<String> obstacle(ServiceSpec service) {
        if (!Replicas.isReplicated(service)) {
            return Optional.of("only a replicated service can have canaries: remove the label");
        }
        if (keep.isPresent() && tasks.isPresent()) {
            return Optional.of("keep needs tasks=all");
        }
        if (tasks.isEmpty() && Replicas.of(service) > MAX_TASKS) {
            return Optional.of("tasks=all allows at most " + MAX_TASKS + " replicas: write a number of tasks");
        }
        if (preview.isPresent()
                && service.getAnnotations().getLabelsMap().keySet().stream().noneMatch(RouteLabels::isKey)) {
            return Optional.of("preview needs a route: add the label " + RouteLabels.KEY);
        }
        if (trafficPercent.orElse(0) % 100 != 0
                && service.getEndpoint().getMode() == EndpointSpec.Mode.DNSRR
                && RouteLabels.ports(service).isEmpty()) {
            return Optional.of("dnsrr cannot give canaries a share: remove traffic, or use the endpoint mode vip");
        }
        if (service.getEndpoint().getPortsList().stream()
                .anyMatch(port -> port.getPublishMode() == PublishMode.PUBLISH_HOST && port.getPublishedPort() != 0)) {
            return Optional.of(
                    "a canary cannot share a fixed host port: publish it in ingress mode, or remove the label");
        }
        return service.getTask().getContainer().getMountsList().stream()
                .filter(mount -> mount.getType() == Mount.Type.VOLUME || mount.getType() == Mount.Type.CLUSTER)
                .filter(mount -> !mount.getReadOnly() && !mount.getSource().isEmpty())
                .filter(mount -> Replicas.of(service) == 1 || mount.getSource().contains(".Task.Slot"))
                .findFirst()
                .map(mount -> "a canary would write to the volume " + ShownText.line(mount.getSource())
                        + " beside the one task that owns it: remove the label");
    }

    private static double percent(String name, String value, String fraction, String example) {
        if (!value.matches("(100|[0-9]{1,2}" + fraction + ") ?%|0")) {
            throw Options.invalid(name, value, "write " + example + ", from 0% to 100%");
        }
        return Double.parseDouble(value.replace("%", ""));
    }

    /** The preview in a value of the label; empty also if that cannot be read. */
    static Optional<String> previewIn(String text) {
        try {
            return new Options(text, OPTIONS).text("preview").map(CanarySpec::host);
        } catch (SyntaxFailure e) {
            return Optional.empty();
        }
    }

    private static String host(String value) {
        if (!value.matches("[^*/]+")) {
            throw Options.invalid("preview", value, "write a name such as next.example.com, without scheme or path");
        }
        return RouteSpec.parse(value).getHost();
    }
}
