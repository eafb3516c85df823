package dev.muster.fuzz;

import dev.muster.api.Mount;
import dev.muster.api.ServiceSpec;
import dev.muster.api.label.Labels;
import dev.muster.api.label.RouteLabels;
import dev.muster.manager.service.schedule.Schedule;
import dev.muster.manager.storage.VolumePolicies;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Muster's labels of services and of volumes. Each line is KEY=VALUE, without the prefix of the key. */
final class LabelSubject {
    private LabelSubject() {}

    static Subject create() {
        return Subject.of(
                        "label",
                        LabelSubject::accepts,
                        "canary=tasks=1\nfollow=5m\nrebalance=true\npriority=5",
                        "autoscale=min=1,max=3,cpu=0.5",
                        "schedule=0 3 * * 1-5\nschedule.options=late=1h,zone=Europe/Paris",
                        "backup=@daily\nbackup.keep=daily=7\nbackup.mode=live\nstandby=1m",
                        "route=a.test/api,port=80\nroute.old=b.test,redirect=a.test")
                .allocating(8 << 20, 20_000);
    }

    private static boolean accepts(String text) {
        var builder = ServiceSpec.newBuilder();
        text.lines()
                .map(line -> line.split("=", 2))
                .forEach(parts ->
                        builder.getAnnotationsBuilder().putLabels("muster." + parts[0], parts[parts.length - 1]));
        var labels = builder.getAnnotations().getLabelsMap();
        builder.getTaskBuilder()
                .getContainerBuilder()
                .addMountsBuilder()
                .setType(Mount.Type.VOLUME)
                .setSource("a")
                .setTarget("/a")
                .getVolumeBuilder()
                .putAllLabels(labels);
        var spec = builder.build();
        return Stream.of(
                        Labels.problems(spec).toList(),
                        RouteLabels.of(labels).problems().values(),
                        VolumePolicies.problems(spec),
                        scheduleProblem(labels.getOrDefault("muster.schedule", "@daily")))
                .allMatch(Collection::isEmpty);
    }

    private static List<String> scheduleProblem(String text) {
        return Subject.refusing(IllegalArgumentException.class, Schedule::parse).accepts(text)
                ? List.of()
                : List.of(text);
    }
}
