package dev.muster.manager.storage;

import dev.muster.api.ContainerSpec;
import dev.muster.api.Failover;
import dev.muster.api.OldVolumes;
import dev.muster.api.ServiceRevision;
import dev.muster.api.StorageOperation;
import dev.muster.api.Volume;
import dev.muster.api.VolumeBackup;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.service.placement.NodeEligibility;
import dev.muster.manager.service.volume.HomeVolumes;
import dev.muster.manager.state.ClusterState;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells users where the data is that a failover has given up, and how to look at it. Pure. */
public final class FailoverTexts {
    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    private FailoverTexts() {}

    /** What {@link #oldData} needs in the record of a failover. It takes nothing from the revision that may be secret. */
    static OldVolumes oldVolumes(ClusterState state, StorageOperation promotion, ServiceRevision revision, long slot) {
        var spec = revision.getTask().getContainer();
        var container = ContainerSpec.newBuilder().setImage(spec.getImage()).setUser(spec.getUser());
        for (var mount : spec.getMountsList()) {
            HomeVolumes.name(revision, mount.getSource(), slot)
                    .filter(name -> HomeVolumes.isLocal(mount)
                            && StorageOperations.names(promotion).contains(name))
                    .ifPresent(name -> container
                            .addMountsBuilder()
                            .setSource(name)
                            .setTarget(mount.getTarget())
                            .getVolumeBuilder()
                            .setSubpath(mount.getVolume().getSubpath()));
        }
        // Such as PGDATA, without which the database would not find its files.
        spec.getEnvList().stream()
                .filter(variable -> container.getMountsList().stream()
                        .anyMatch(mount -> variable.matches("\\w+=" + Pattern.quote(mount.getTarget()) + "[\\w./-]*")))
                .forEach(container::addEnv);
        return OldVolumes.newBuilder()
                .setDataDir(state.node(promotion.getFrom())
                        .map(node -> node.getDescription().getDataDir())
                        .orElse(""))
                .setAside(StorageOperations.asideOfFailover(promotion))
                .setContainer(container)
                .build();
    }

    /** Sentences that are true in this state, and end with a command while that can work. Empty on shared storage. */
    public static String oldData(ClusterState state, Failover failover) {
        if (!failover.hasOldVolumes()) {
            return "";
        }
        var old = failover.getOldVolumes();
        var host = failover.getFromName();
        var volumes = (old.getDataDir().isEmpty() ? "/var/lib/muster" : old.getDataDir()) + "/volumes";
        var place = volumes + "/.storage/aside/" + old.getAside();
        var node = state.node(failover.getFrom());
        if (node.isEmpty()) {
            return host + " has been removed from the cluster. If its disk still has the old data, that is in " + place
                    + ", or else in " + volumes + ".";
        }
        var look = " To look at it, start a container on a copy, as root on " + host
                + ", and add the options that the image needs:\n" + command(old.getContainer(), place);
        if (isToBeSetAside(state, old.getAside())) {
            return (NodeEligibility.unreachable(node) ? "When " + host + " is back and" : "When " + host)
                    + " has stopped the old task, it moves the old data to " + place + ", and keeps it for a week."
                    + look;
        }
        if (isAbsent(state, failover)) {
            return host
                    + " is back without the old data. If a disk is missing there, mount it: the old data then moves to "
                    + place + ", and is kept for a week.";
        }
        return failover.getVolumesList().stream()
                        .anyMatch(name -> state.volumeIndex()
                                .reported(name, failover.getFrom())
                                .containsAside(old.getAside()))
                ? host + " keeps the old data in " + place + " until a week after its return." + look
                : host + " no longer has the old data.";
    }

    /** A line for each volume with a backup that is later than the copy which the failover has taken. */
    public static String laterBackups(ClusterState state, Failover failover) {
        var text = new StringBuilder();
        for (var name : failover.getVolumesList()) {
            state.volumes().getOrDefault(name, Volume.getDefaultInstance()).getBackupsList().stream()
                    .map(VolumeBackup::getAt)
                    .filter(at -> at.getSeconds() > failover.getLostSince().getSeconds()
                            && at.getSeconds() < failover.getAt().getSeconds())
                    .reduce((_, later) -> later)
                    .map(StorageOperations::time)
                    .ifPresent(time -> text.append("A backup has the writes until " + time + ": `muster volume restore "
                            + name + " --at " + time + " --as " + name + "_old` puts them in another volume."
                            + " It may be pruned after "
                            + Retention.heldUntil(failover).truncatedTo(ChronoUnit.SECONDS)
                            + ", or earlier if you remove the service.\n"));
        }
        return text.toString();
    }

    private static boolean isAbsent(ClusterState state, Failover failover) {
        return failover.getVolumesList().stream()
                .flatMap(name -> Stream.ofNullable(state.volumes().get(name)))
                .flatMap(
                        volume -> Stream.ofNullable(volume.getAbsentOldDataMap().get(failover.getFrom())))
                .anyMatch(order ->
                        order.getAside().equals(failover.getOldVolumes().getAside()));
    }

    private static boolean isToBeSetAside(ClusterState state, String aside) {
        return Operations.active(state).stream()
                .anyMatch(one -> one.getType() == StorageOperation.Type.RETIRE
                        ? one.getVolumesList().stream()
                                .anyMatch(volume -> volume.getAside().equals(aside))
                        : one.getStep() != StorageOperation.Step.STARTING
                                && StorageOperations.asideOfFailover(one).equals(aside));
    }

    /** On a copy, because a database writes as it recovers. Without a network, so that it cannot act on its outdated data. */
    private static String command(ContainerSpec container, String place) {
        // Notifications escape ampersands for Slack, and other receivers would show that.
        var text = new StringBuilder("copy=$(mktemp -d -p /var/tmp); if cp -a " + quoted(place + "/.")
                + " \"$copy\"; then muster run -d --name old-data --network none");
        if (!container.getUser().isEmpty()) {
            text.append(" -u ").append(quoted(container.getUser()));
        }
        container.getEnvList().forEach(variable -> text.append(" -e ").append(quoted(variable)));
        for (var mount : container.getMountsList()) {
            var subpath = mount.getVolume().getSubpath();
            text.append(" -v $copy/")
                    .append(quoted(mount.getSource() + "/_data" + (subpath.isEmpty() ? "" : "/" + subpath) + ":"
                            + mount.getTarget()));
        }
        return text + " " + quoted(container.getImage()) + "; fi";
    }

    private static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
