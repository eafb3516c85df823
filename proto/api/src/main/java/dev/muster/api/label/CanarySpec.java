package dev.muster.api.label;

import static dev.muster.api.label.LabelPlace.SERVICE;

import dev.muster.api.CanaryCounts;
import dev.muster.api.EndpointSpec;
import dev.muster.api.Mount;
import dev.muster.api.PublishMode;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.Replicas;
import dev.muster.api.text.ShownText;
import dev.muster.api.text.SyntaxFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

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
    /** All canaries are promoted in one change set. */
    public static final int MAX_TASKS = 1000;

    private static final Option<OptionalInt> TASKS = new Option<>(
            "tasks",
            "Canary tasks",
            ValueType.of("a whole number from 1 to " + MAX_TASKS + ", or all", CanarySpec::count)
                    .suggesting("1", "all"),
            "1",
            "The number of canaries, at most one per replica");
    private static final Option<Double> TRAFFIC = new Option<>(
                    "traffic",
                    "Share of traffic",
                    percent("a whole percentage from 0% to 100%", ""),
                    "",
                    "For all canaries together. Without it, each gets as much as any task")
            .in("%");
    private static final Option<Duration> PROMOTE = new Option<>(
                    "promote",
                    "Promote after",
                    ValueType.duration("0s", "720h"),
                    "",
                    "Promote automatically after this time without a failure")
            .in("min");
    private static final Option<Duration> KEEP = new Option<>(
                    "keep",
                    "Keep the old tasks for",
                    ValueType.duration("1s", "720h"),
                    "",
                    "How long the old tasks stay after the promotion (requires tasks=all)")
            .in("min")
            .rarelyUsed();
    private static final Option<Double> ERRORS = new Option<>(
                    "errors",
                    "Error limit",
                    percent("a percentage from 0% to 100%", "([.][0-9]{1,3})?"),
                    "2%",
                    "By how many points the error rate may exceed that of the old tasks")
            .in("points");
    private static final Option<String> PREVIEW = new Option<>(
                    "preview",
                    "Preview host",
                    ValueType.text("a host name, without scheme or path", "[^*/]+")
                            .map(name -> RouteSpec.parse(name).getHost()),
                    "",
                    "Reaches only the canaries (requires a route)")
            .rarelyUsed();

    public static final Label<CanarySpec> LABEL = new Label<>(
                    "muster.canary",
                    SERVICE,
                    ValueType.options(CanarySpec::read, TASKS, TRAFFIC, PROMOTE, KEEP, ERRORS, PREVIEW),
                    "Try each update on additional tasks first",
                    "tasks=1,traffic=5%,promote=10m")
            .titled(LabelTopic.RELEASE, "Strategy", "Rolling", "Canary")
            .withFlag()
            .unless(CanarySpec::obstacle);

    /** The settings of an open trial. They were checked when it began. */
    public static CanarySpec ofTrial(ServiceSpec service) {
        return LABEL.of(service.getAnnotations().getLabelsMap()).orElseThrow();
    }

    /** Whether the canaries pass their limit of errors even if the rest of their first 100 requests succeed. */
    public boolean isHopeless(CanaryCounts counts) {
        return exceedsLimit(counts, Math.max(counts.getRequests(), Canaries.MIN_REQUESTS));
    }

    /** Such as {@code the canary fails 2 of 2 requests}, while the errors so far are above the limit of an open trial. */
    public static Optional<String> failing(Service service) {
        var counts = service.getCanary().getCounts();
        return LABEL.of(service.getSpec().getAnnotations().getLabelsMap())
                .filter(settings -> Canaries.isOpen(service)
                        && !service.hasStopped()
                        && settings.exceedsLimit(counts, counts.getRequests()))
                .map(_ -> (service.getCanary().getTasks() > 1 ? "the canaries fail " : "the canary fails ")
                        + counts.getErrors() + " of " + counts.getRequests()
                        + (counts.getRequests() == 1 ? " request" : " requests"));
    }

    private boolean exceedsLimit(CanaryCounts counts, long requests) {
        return 100.0 * counts.getErrors() / Math.max(requests, 1)
                        - 100.0 * counts.getStableErrors() / Math.max(counts.getStableRequests(), 1)
                > errorsPercent;
    }

    private static CanarySpec read(Options options) {
        return new CanarySpec(
                options.get(TASKS).stream().boxed().findAny(),
                options.find(TRAFFIC).map(Double::intValue),
                options.find(PROMOTE),
                options.find(KEEP),
                options.get(ERRORS),
                options.find(PREVIEW));
    }

    private static Optional<OptionalInt> count(String text) {
        return text.equalsIgnoreCase("all")
                ? Optional.of(OptionalInt.empty())
                : ValueType.number(1, MAX_TASKS).reader().apply(text).map(OptionalInt::of);
    }

    private Optional<String> obstacle(ServiceSpec service) {
        if (!Replicas.isReplicated(service)) {
            return Optional.of("only a replicated service can have canaries: remove the label");
        }
        if (keep.isPresent() && tasks.isPresent()) {
            return Optional.of("keep needs tasks=all");
        }
        if (tasks.isEmpty() && Replicas.of(service) > MAX_TASKS) {
            return Optional.of("tasks=all allows at most " + MAX_TASKS + " replicas: use a number of tasks");
        }
        if (preview.isPresent()
                && service.getAnnotations().getLabelsMap().keySet().stream().noneMatch(RouteLabels::isKey)) {
            return Optional.of("preview needs a route: add the label " + RouteLabels.LABEL.key());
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
                        + " at the same time as the task that owns it: remove the label");
    }

    private static ValueType<Double> percent(String expected, String fraction) {
        return ValueType.text(expected, "(100|[0-9]{1,2}" + fraction + ") ?%|0")
                .suggesting("1%", "5%", "10%", "50%")
                .map(text -> Double.valueOf(text.replace("%", "")));
    }

    /** The preview in a value of the label; empty also if that cannot be read. */
    static Optional<String> previewIn(String text) {
        try {
            return new Options(text, LABEL.type().options()).find(PREVIEW);
        } catch (SyntaxFailure e) {
            return Optional.empty();
        }
    }
}
