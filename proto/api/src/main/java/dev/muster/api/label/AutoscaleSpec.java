package dev.muster.api.label;

import dev.muster.api.Replicas;
import dev.muster.api.ReplicatedMode;
import dev.muster.api.ServiceSpec;
import dev.muster.api.SyntaxFailure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The label {@code muster.autoscale}: the managers choose the number of replicas.
 *
 * @param cpu the cores that each task should use
 * @param requests the requests a second that each task should get through routes
 */
public record AutoscaleSpec(int min, int max, Optional<Double> cpu, Optional<Double> requests) {
    public static final Label<AutoscaleSpec> LABEL = new Label<>("muster.autoscale", AutoscaleSpec::parse);

    private static final int MAX_REPLICAS = 100_000;

    /** A task must be able to exceed its aim by more than the tolerance, or the service would never grow. */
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

    private static AutoscaleSpec parse(String text, ServiceSpec service) {
        var options = new Options(text, List.of("min", "max", "cpu", "requests"));
        int min = options.number("min", 1, MAX_REPLICAS).orElse(1);
        var spec = new AutoscaleSpec(
                min,
                options.number("max", min, MAX_REPLICAS)
                        .orElseThrow(() -> new SyntaxFailure("max is missing: write min=2,max=10,cpu=0.5")),
                aim(options, "cpu", "the cores for each task, such as 0.5"),
                aim(options, "requests", "the requests a second for each task, such as 200"));
        spec.obstacle(service).ifPresent(obstacle -> {
            throw new SyntaxFailure(obstacle);
        });
        return spec;
    }

    private static Optional<Double> aim(Options options, String name, String meaning) {
        return options.text(name).map(value -> {
            if (!value.matches("[0-9]{1,7}|[0-9]{0,7}[.][0-9]{1,3}") || Double.parseDouble(value) < 0.01) {
                throw Options.invalid(name, value, "write " + meaning + ", and at least 0.01");
            }
            return Double.valueOf(value);
        });
    }

    private Optional<String> obstacle(ServiceSpec service) {
        if (!Replicas.isReplicated(service)) {
            return Optional.of("only a replicated service can be autoscaled: remove the label");
        }
        if (cpu.isEmpty() && requests.isEmpty()) {
            return Optional.of("the aim is missing: add cpu=0.5 or requests=200");
        }
        if (requests.isPresent() && RouteLabels.ports(service).isEmpty()) {
            return Optional.of("requests are counted on routes: add the label " + RouteLabels.KEY + ", or use cpu");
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
                                .map(problem -> "a count of " + count + " does not suit the " + problem))
                        .findFirst());
    }
}
