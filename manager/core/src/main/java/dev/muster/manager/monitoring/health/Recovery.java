package dev.muster.manager.monitoring.health;

import dev.muster.api.Cluster;
import dev.muster.api.Consequence;
import dev.muster.api.DeployRecord.Result;
import dev.muster.api.HealthProblem.Topic;
import dev.muster.api.ReportedFailure;
import dev.muster.api.Timestamps;
import dev.muster.api.UnseenLoss;
import dev.muster.api.Volume;
import dev.muster.api.label.FailoverLabel;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.consequence.UnseenLosses;
import dev.muster.manager.service.volume.SlotVolumes;
import dev.muster.manager.service.volume.VolumeRecords;
import dev.muster.manager.service.volume.VolumeState;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.manager.state.query.StackDeploys;
import java.util.Optional;

/** Says what has become of an object that no longer has a problem. Pure. */
public final class Recovery {
    private static final Optional<String> REMOVED = Optional.of("was removed");

    private Recovery() {}

    /** Whether a problem is gone without anything having recovered: the protection that had failed was taken away. */
    public static boolean endsSilently(ClusterState state, Topic topic, String id, ReportedFailure report) {
        var volume = Optional.ofNullable(state.volumes().get(id)).filter(VolumeRecords::hasHome);
        return switch (topic) {
            case LOSS, FAILED_OVER -> true;
            case FAILOVER ->
                state.service(id)
                        .filter(service -> FailoverLabel.LABEL.isIn(service.getSpec()) && !service.hasStopped())
                        .isEmpty();
            case BACKUP ->
                volume.filter(one -> one.hasBackupDueAt() || isBackedUpSince(one, report))
                        .filter(one -> UnseenLosses.open(state).stream()
                                .map(UnseenLoss::getConsequence)
                                .noneMatch(loss -> loss.getType() == Consequence.Type.BACKUPS_END
                                        && loss.getObject().equals(one.getName())))
                        .isEmpty();
            case STANDBY -> volume.filter(one -> one.getPolicy().hasStandby()).isEmpty();
            case NOTIFICATIONS -> state.cluster().stream().noneMatch(cluster -> ReceiverHealth.works(cluster, id));
            default -> false;
        };
    }

    private static boolean isBackedUpSince(Volume volume, ReportedFailure report) {
        var reported = Timestamps.instant(report.getReportedAt());
        return volume.getBackupsList().stream()
                .anyMatch(backup -> !Timestamps.instant(backup.getAt()).isBefore(reported));
    }

    /** The text that follows the object's name. Empty while it is not known to work, as during another attempt. */
    public static Optional<String> of(Health health, Topic topic, String id, ReportedFailure report) {
        var attempt = report.getAttempt();
        var state = health.state();
        var volume = Optional.ofNullable(state.volumes().get(id)).filter(VolumeRecords::hasHome);
        var target = state.cluster().orElse(Cluster.getDefaultInstance()).getBackupTarget();
        return switch (topic) {
            case NODE -> ifExists(state.node(id), report.getWarning() ? "no longer has a problem" : "is ready again");
            case CLONE -> ifExists(state.node(id), "no longer has a clone");
            case CLOCK -> ifExists(state.node(id), "agrees with the managers about the time again");
            case CERTIFICATE -> CertificateHealth.recovery(state, id);
            case DISK ->
                HostHealth.recovery(
                        state, id, attempt.isEmpty() ? "has free disk space again" : "no longer holds up changes");
            case FIREWALL -> HostHealth.recovery(state, id, "is no longer blocked by its firewall");
            case PROGRAM -> HostHealth.recovery(state, id, "no longer lacks a program that it needs");
            case LIMITS -> HostHealth.recovery(state, id, "no longer runs tasks without their limits");
            case SUBNET -> ifExists(state.network(id), "no longer overlaps a host's network");
            case MANAGERS ->
                Optional.of(
                        state.managers().size() < 3
                                ? "continues with fewer managers"
                                : "can tolerate a manager failure again");
            case SERVICE -> health.service(id).map(Recovery::service).orElse(REMOVED);
            case SPREAD ->
                state.service(id)
                        .map(service -> SpreadHealth.recovery(state, service))
                        .orElse(REMOVED);
            case ADDRESS -> AddressHealth.recovery(state, id);
            case ROUTE -> health.routes(id).isEmpty() ? REMOVED : RouteHealth.recovery(health, id, attempt);
            case DEPLOY ->
                StackDeploys.of(state, id).isEmpty()
                        ? REMOVED
                        : StackDeploys.of(state, id).stream()
                                .filter(one -> one.getDismissed() || one.getResult() == Result.SUCCEEDED)
                                .findFirst()
                                .map(one -> one.getDismissed()
                                        ? "has had its rollback dismissed"
                                        : "has succeeded with deploy " + one.getNumber());
            case UPDATE -> ifExists(state.service(id), "has no open problem with a rollback");
            case VOLUME -> volume.isEmpty() ? Optional.of("was deleted or given up") : data(state, volume.get());
            case BACKUP -> volume.flatMap(Recovery::backup);
            case STANDBY -> Optional.of("has a recent standby copy again");
            case FAILOVER -> FailoverHealth.recovery(health, id, attempt);
            case LOSS, FAILED_OVER, RESTORE -> Optional.empty();
            case SAVED_STATE ->
                Optional.of(state.managers().containsKey(id) ? "was saved" : "is no longer saved on that node");
            case SENT_STATE -> atTarget(state, target.hasStateSentAt(), "was sent to the backup target");
            case PRUNING -> atTarget(state, target.hasPrunedAt(), "were pruned");
            case SHARED_IMAGE -> Optional.of("has enough copies, or is no longer in use");
            case STACK ->
                Optional.of(FollowedStacks.named(state, id)
                        .map(_ -> "follows its repository again")
                        .orElse("is no longer followed"));
            case MIGRATION, HEARTBEAT -> Optional.of("no longer has a problem");
            case NETWORK ->
                Optional.of(
                        state.nodes().values().stream().allMatch(NodeHealth::isConnected)
                                ? "works again"
                                : "has no known problem, apart from the nodes that are not connected");
            case NOTIFICATIONS, UNRECOGNIZED -> Optional.of("works again");
        };
    }

    private static Optional<String> ifExists(Optional<?> object, String text) {
        return object.isPresent() ? Optional.of(text) : REMOVED;
    }

    private static Optional<String> service(ServiceHealth service) {
        if (service.mark() == Mark.RUN || service.isRunningJob()) {
            return Optional.empty();
        }
        return Optional.of(service.isRouteTrouble() ? "has its tasks again" : "is " + service.status());
    }

    private static Optional<String> data(ClusterState state, Volume volume) {
        if (VolumeState.of(state, volume) instanceof VolumeState.Available) {
            return Optional.of("can be used again, on " + volume.getHomeName());
        }
        return SlotVolumes.services(state, volume).isEmpty() ? Optional.of("is no longer in use") : Optional.empty();
    }

    private static Optional<String> backup(Volume volume) {
        if (volume.getBackupsCount() == 0) {
            return Optional.empty();
        }
        return Optional.of("was last backed up at "
                + StorageOperations.time(volume.getBackupsList().getLast().getAt()));
    }

    /** A new target has neither failed nor succeeded. */
    private static Optional<String> atTarget(ClusterState state, boolean succeeded, String text) {
        if (!StorageHealth.hasTarget(state)) {
            return Optional.of("no longer has a backup target");
        }
        return succeeded ? Optional.of(text) : Optional.empty();
    }
}
