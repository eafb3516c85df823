package dev.muster.manager.consequence;

import dev.muster.api.Consequence;
import dev.muster.api.Durations;
import dev.muster.api.Kind;
import dev.muster.api.Service;
import dev.muster.api.Volume;
import dev.muster.api.VolumePolicy;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.label.VolumeLabels;
import dev.muster.host.DurationText;
import dev.muster.manager.service.revision.SpecChange;
import dev.muster.manager.service.schedule.Schedule;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.object.ObjectKey;
import dev.muster.manager.storage.Retention;
import dev.muster.manager.storage.VolumePolicies;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Which volumes lose their backups or their standby copy, and which services their failover. It reads the labels, because the records follow them only a
 * moment later. Pure.
 */
record CopyConsequences(ClusterState before, ClusterState after, List<ServiceChange> changes) {
    List<Consequence> list() {
        var takenOver = new HashMap<String, VolumePolicy>();
        changes.forEach(change -> takenOver.putAll(askedBy(change.after())));
        var found = new ArrayList<Consequence>();
        for (var change : changes) {
            var asked = askedBy(change.before());
            // A record keeps its policy when its slot is scaled away.
            before.volumeIndex()
                    .withPolicyOf(change.id())
                    .values()
                    .forEach(volume -> policy(
                                    change.before(),
                                    volume.getName(),
                                    volume.getPolicy().getSlot())
                            .ifPresent(policy -> asked.put(volume.getName(), policy)));
            // A first policy may keep fewer of the backups that were made by hand, or under an earlier policy.
            var mounted =
                    Mounted.by(change.before()).stream().map(Mounted::name).toList();
            for (var name : askedBy(change.after()).keySet()) {
                var old = inForce(before, name);
                var former = formerKeep(name);
                if (old.getKeepCount() == 0 && !former.isEmpty()) {
                    asked.putIfAbsent(name, old.toBuilder().putAllKeep(former).build());
                } else if (mounted.contains(name)) {
                    asked.putIfAbsent(name, old);
                }
            }
            asked.forEach((name, policy) -> {
                var now = recorded(after, name)
                        .or(() -> policy(change.after(), name, policy.getSlot()))
                        .or(() -> Optional.ofNullable(takenOver.get(name)))
                        .orElseGet(() -> inForce(after, name));
                found.addAll(between(change, name, recorded(before, name).orElse(policy), now));
            });
            weakerFailover(change)
                    .ifPresent(how -> found.add(
                            change.loss(Consequence.Type.LESS_PROTECTED, change.name(), change.name() + how)));
        }
        return found;
    }

    /** A record still has the policy of a service that was removed a moment ago. */
    private Map<String, Integer> formerKeep(String name) {
        return VolumeRecords.named(before, name)
                .filter(volume -> volume.getBackupsCount() > 0)
                .map(volume -> volume.hasPolicy() ? volume.getPolicy().getKeepMap() : volume.getFormerKeepMap())
                .findFirst()
                .orElse(Map.of());
    }

    private static List<Consequence> between(ServiceChange change, String name, VolumePolicy old, VolumePolicy now) {
        var found = new ArrayList<Consequence>();
        if (!old.getSchedule().isEmpty() && now.getSchedule().isEmpty()) {
            found.add(change.loss(Consequence.Type.BACKUPS_END, name, name + " is no longer backed up"));
        } else if (now.getKeepCount() > 0 && Retention.keepsFewer(now.getKeepMap(), kept(old))) {
            var text = name + " keeps fewer backups, and the others will be deleted: "
                    + Retention.text(now.getKeepMap()) + " instead of " + Retention.text(kept(old));
            found.add(change.loss(Consequence.Type.FEWER_BACKUPS, name, text).toBuilder()
                    .putAllKeep(kept(old))
                    .build());
        }
        if (old.hasStandby() && !now.hasStandby()) {
            found.add(change.loss(Consequence.Type.STANDBY_ENDS, name, name + " no longer has a standby copy"));
        }
        weaker(old, now).forEach(how -> found.add(change.loss(Consequence.Type.LESS_PROTECTED, name, name + how)));
        return found;
    }

    private static List<String> weaker(VolumePolicy old, VolumePolicy now) {
        var found = new ArrayList<String>();
        if (!old.getSchedule().isEmpty() && !now.getSchedule().isEmpty()) {
            if (!old.getSchedule().equals(now.getSchedule()) && longestGap(now).compareTo(longestGap(old)) > 0) {
                found.add(" is backed up less often: " + now.getSchedule() + " instead of " + old.getSchedule());
            }
            if (now.getLive() && !old.getLive()) {
                found.add(" is backed up while it changes, so a database's backup may not open");
            }
        }
        var interval = Durations.duration(now.getStandby());
        if (old.hasStandby() && interval.compareTo(Durations.duration(old.getStandby())) > 0) {
            found.add(" gets a standby copy only every " + DurationText.exact(interval));
        }
        return found;
    }

    private static Optional<String> weakerFailover(ServiceChange change) {
        var old = FailoverLabel.maxLoss(change.before().getSpec());
        if (old.isEmpty() || change.removes()) {
            return Optional.empty();
        }
        var now = FailoverLabel.maxLoss(change.after().getSpec());
        if (now.isEmpty()) {
            return Optional.of(
                    " no longer fails over: if its node is down, its task waits for its volume or is replaced like any other");
        }
        return now.filter(limit -> limit.compareTo(old.get()) > 0)
                .map(limit -> " may lose " + DurationText.exact(limit) + " of writes in a failover, instead of "
                        + DurationText.exact(old.get()));
    }

    /** Among the first hundred backups after a fixed time. */
    private static Duration longestGap(VolumePolicy policy) {
        var schedule = Schedule.parse(policy.getSchedule());
        var times = Stream.iterate(
                        schedule.next(Instant.EPOCH), Instant.parse("2000-01-01T00:00:00Z")::isAfter, schedule::next)
                .limit(100)
                .toList();
        return IntStream.range(1, times.size())
                .mapToObj(i -> Duration.between(times.get(i - 1), times.get(i)))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private static Map<String, Integer> kept(VolumePolicy policy) {
        return policy.getKeepCount() > 0
                ? policy.getKeepMap()
                : VolumeLabels.KEEP.of(Map.of()).orElseThrow();
    }

    /** The policy that the volume has, or is about to get. The default instance if no service asks for one. */
    static VolumePolicy inForce(ClusterState state, String name) {
        return recorded(state, name)
                .or(() -> state.servicesUsing(new ObjectKey(Kind.KIND_VOLUME, name)).values().stream()
                        .flatMap(service -> policy(service, name, 1).stream())
                        .findFirst())
                .orElse(VolumePolicy.getDefaultInstance());
    }

    /** Of several services that ask for a policy, the one that the record names decides. */
    private static Optional<VolumePolicy> recorded(ClusterState state, String name) {
        var volume = VolumeRecords.named(state, name).filter(Volume::hasPolicy).findFirst();
        if (volume.isEmpty()) {
            return Optional.empty();
        }
        var policy = volume.get().getPolicy();
        return state.service(policy.getServiceId()).flatMap(service -> policy(service, name, policy.getSlot()));
    }

    private static Optional<VolumePolicy> policy(Service service, String name, long slot) {
        return Optional.of(service)
                .filter(one -> !one.getPendingDelete())
                .map(one -> VolumePolicies.of(SpecChange.revision(one), slot).get(name));
    }

    private static Map<String, VolumePolicy> askedBy(Service service) {
        var revision = SpecChange.revision(service);
        var bySource = VolumePolicies.bySource(revision);
        var asked = new LinkedHashMap<String, VolumePolicy>();
        for (var mounted : bySource.isEmpty() ? List.<Mounted>of() : Mounted.by(service)) {
            Stream.ofNullable(bySource.get(mounted.mount().getSource()))
                    .forEach(policy -> asked.putIfAbsent(
                            mounted.name(),
                            policy.toBuilder().setSlot(mounted.slot()).build()));
        }
        return asked;
    }
}
