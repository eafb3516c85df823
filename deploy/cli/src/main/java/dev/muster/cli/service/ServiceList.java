package dev.muster.cli.service;

import dev.muster.api.Filter;
import dev.muster.api.ListServicesRequest;
import dev.muster.api.ListServicesResponse;
import dev.muster.api.Names;
import dev.muster.api.Service;
import dev.muster.api.ServiceCounts;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.image.ImageBuilds;
import dev.muster.api.service.JobRuns;
import dev.muster.api.service.Replicas;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.NaturalOrder;
import dev.muster.cli.output.Row;
import dev.muster.cli.output.Words;
import dev.muster.cli.settings.ClientSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** {@code service ls}, and the list that {@code stack services} prints. */
public final class ServiceList {

    private static final Listing LISTING = Listing.columns("ID", "Name", "Mode", "Replicas", "Image", "Ports");

    private ServiceList() {}

    public static Flags flags() {
        return new Flags().filter().format().quiet("Show only IDs");
    }

    static void run(Invocation invocation) {
        print(invocation, fetch(invocation, invocation.filters(), true));
    }

    public static ListServicesResponse fetch(Invocation invocation, List<Filter> filters, boolean withProblems) {
        var request = ListServicesRequest.newBuilder()
                .addAllFilters(filters)
                .setWithProblems(withProblems)
                .build();
        return invocation.call(ControlCalls.listServices(), request);
    }

    public static void print(Invocation invocation, ListServicesResponse found) {
        List<Service> services = NaturalOrder.sort(found.getServicesList(), Names::of);
        if (Listing.isQuiet(invocation)) {
            services.forEach(service -> invocation.print(Words.shortId(service.getId())));
            return;
        }
        ServiceMarks marks = ServiceMarks.fetch(invocation, found);
        List<Row> rows = services.stream()
                .map(service -> row(
                                service,
                                found.getCountsOrDefault(service.getId(), ServiceCounts.getDefaultInstance()),
                                marks)
                        .with("Build", build(service))
                        .with("Problem", found.getProblemsOrDefault(service.getId(), "")))
                .toList();
        var listing = needsBuilds(services) ? LISTING.with("Build") : LISTING;
        (found.getProblemsCount() > 0 ? listing.with("Problem") : listing)
                .print(invocation.console(), ClientSettings.format(invocation, "servicesFormat"), rows);
    }

    /** Whether a name alone does not say what runs: its tag is {@code latest}, or it stands for two builds. */
    private static boolean needsBuilds(List<Service> services) {
        Map<String, String> builds = new HashMap<>();
        for (Service service : services) {
            var name = Words.image(service.getSpec().getTask().getContainer().getImage());
            var build = build(service);
            if (!build.isEmpty()
                    && (name.endsWith(":latest")
                            || !builds.computeIfAbsent(name, _ -> build).equals(build))) {
                return true;
            }
        }
        return false;
    }

    private static String build(Service service) {
        return ImageBuilds.digest(service.getSpec())
                .map(digest -> Words.shortId(digest.substring(digest.indexOf(':') + 1)))
                .orElse("");
    }

    private static Row row(Service service, ServiceCounts counts, ServiceMarks marks) {
        var spec = service.getSpec();
        return Row.of(
                        "ID", Words.shortId(service.getId()),
                        "Name", spec.getAnnotations().getName(),
                        "Mode", Replicas.mode(spec).replace('-', ' '),
                        "Replicas", replicas(service, counts) + marks.of(service),
                        "Image", Words.image(spec.getTask().getContainer().getImage()),
                        "Ports", Words.ports(service.getEndpoint().getPortsList()))
                .withLabels(spec.getAnnotations().getLabelsMap());
    }

    static String replicas(Service service, ServiceCounts counts) {
        var spec = service.getSpec();
        String running = counts.getRunning() + "/" + counts.getDesired();
        if (JobRuns.isIdle(service)) {
            return running;
        }
        if (spec.hasReplicatedJob()) {
            long total = Replicas.totalCompletions(spec.getReplicatedJob());
            return running + " (" + counts.getCompleted() + "/" + total + " completed)";
        }
        if (spec.hasGlobalJob()) {
            long total = counts.getDesired() + counts.getCompleted();
            return running + " (" + counts.getCompleted() + "/" + total + " completed)";
        }
        long maxPerNode = spec.getTask().getPlacement().getMaxReplicas();
        return running + (maxPerNode > 0 && Replicas.isReplicated(spec) ? " (max " + maxPerNode + " per node)" : "");
    }
}
