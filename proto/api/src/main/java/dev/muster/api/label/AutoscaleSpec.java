package dev.muster.api.label;

import static dev.muster.api.label.LabelPlace.SERVICE;

import dev.muster.api.ReplicatedMode;
import dev.muster.api.ServiceSpec;
import dev.muster.api.service.Replicas;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The label {@code muster.autoscale}: the managers choose the number of replicas.
 *
 * @param cpu the cores that each task should use
 * @param requests the requests per second that each task should get through routes
 */
public record AutoscaleSpec(int min, int max, Optional<Double> cpu, Optional<Double> requests) {
    private static final ValueType<Integer> COUNT = ValueType.number(1, 100_000);
    private static final ValueType<Double> TARGET = ValueType.text(
                    "a number such as 0.5, at least 0.01", "[0-9]{1,7}|[0-9]{0,7}[.][0-9]{1,3}")
            .map(Double::valueOf)
            .where(target -> target >= 0.01);

    private static final Option<Integer> MIN =
            new Option<>("min", "Minimum", COUNT, "1", "Kept even without any load").in("tasks");
    private static final Option<Integer> MAX =
            new Option<>("max", "Maximum", COUNT, "", "Never exceeded (required)").in("tasks");
    private static final Option<Double> CPU = new Option<>(
                    "cpu", "CPU target", TARGET, "", "The target in CPU cores per task (or use requests)")
            .in("cores");
    private static final Option<Double> REQUESTS = new Option<>(
                    "requests", "Request target", TARGET, "", "The target in requests per second per task, on routes")
            .in("req/s");

    public static final Label<AutoscaleSpec> LABEL = new Label<>(
                    "muster.autoscale",
                    SERVICE,
                    ValueType.options(AutoscaleSpec::read, MIN, MAX, CPU, REQUESTS),
                    "Adjust the number of replicas to the load",
                    "min=2,max=10,cpu=0.5")
            .titled(LabelTopic.SCALING, "Scaling mode", "Fixed", "Automatic")
            .withFlag()
            .unless(AutoscaleSpec::obstacle);

    /** A task must be able to exceed its target by more than the tolerance, or the service would never grow. */
    private static final int MAX_PERCENT_OF_LIMIT = 85;

    /** The new spec. If it is autoscaled, it has the current number of replicas, as far as its range allows. */
    public static ServiceSpec keepingCount(ServiceSpec next, ServiceSpec current) {
        return LABEL.of(next)
                .map(range -> withReplicas(next, range.clamp(Replicas.of(current))))
                .orElse(next);
    }

    public long clamp(long replicas) {
        return Math.clamp(replicas, min, max);
    }

    /** The cores that a task may use; infinite without a limit. */
    public static double cpuLimit(ServiceSpec service) {
        long nanos = service.getTask().getResources().getLimits().getNanoCpus();
        return nanos > 0 ? nanos / 1e9 : Double.POSITIVE_INFINITY;
    }

    private static ServiceSpec withReplicas(ServiceSpec spec, long replicas) {
        return spec.toBuilder()
                .setReplicated(ReplicatedMode.newBuilder().setReplicas(replicas))
                .build();
    }

    private static AutoscaleSpec read(Options options) {
        return new AutoscaleSpec(options.get(MIN), options.get(MAX), options.find(CPU), options.find(REQUESTS));
    }

    private Optional<String> obstacle(ServiceSpec service) {
        if (max < min) {
            return Optional.of("max must be at least min");
        }
        if (!Replicas.isReplicated(service)) {
            return Optional.of("only a replicated service can be autoscaled: remove the label");
        }
        if (cpu.isEmpty() && requests.isEmpty()) {
            return Optional.of("the target is missing: add cpu=0.5 or requests=200");
        }
        if (requests.isPresent() && RouteLabels.ports(service).isEmpty()) {
            return Optional.of(
                    "requests are counted on routes: add the label " + RouteLabels.LABEL.key() + ", or use cpu");
        }
        if (Math.round(100 * cpu.orElse(0.0) / cpuLimit(service)) > MAX_PERCENT_OF_LIMIT) {
            return Optional.of("cpu must be at most " + MAX_PERCENT_OF_LIMIT
                    + "% of the tasks' CPU limit, or the service cannot grow: lower it, or raise the limit");
        }
        // No step may make the canary's label invalid.
        return CanarySpec.LABEL
                .of(service)
                .flatMap(_ -> Stream.of(min, max)
                        .flatMap(count -> CanarySpec.LABEL.problem(withReplicas(service, count)).stream()
                                .map(problem -> "a count of " + count + " conflicts with the " + problem))
                        .findFirst());
    }
}
