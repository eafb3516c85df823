package dev.muster.manager.control.request;

import dev.muster.api.Cluster;
import dev.muster.api.ClusterLogin;
import dev.muster.api.FollowedStack;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskSpec;
import dev.muster.manager.state.settings.ClusterSettings;

/** Objects as they may be shown: without secrets' data, registry credentials and keys. Pure. */
public final class Redaction {
    private Redaction() {}

    public static Secret shown(Secret secret) {
        var shown = secret.toBuilder();
        shown.getSpecBuilder().clearData();
        return shown.build();
    }

    public static ClusterLogin shown(ClusterLogin login) {
        return login.toBuilder().clearAuth().build();
    }

    public static FollowedStack shown(FollowedStack stack) {
        var shown = stack.toBuilder().clearWebhookToken().clearOwnerFingerprint();
        shown.getSourceBuilder().clearVariables();
        shown.getDeployedBuilder().clearSpecHashes().clearStackHash().clearPublicKeys();
        return shown.build();
    }

    public static Service shown(Service service) {
        if (isShownAsStored(service.getSpec().getTask())
                && isShownAsStored(service.getPreviousSpec().getTask())) {
            return service;
        }
        var shown = service.toBuilder().setSpec(shown(service.getSpec()));
        if (service.hasPreviousSpec()) {
            shown.setPreviousSpec(shown(service.getPreviousSpec()));
        }
        return shown.build();
    }

    public static ServiceRevision shown(ServiceRevision revision) {
        return isShownAsStored(revision.getTask())
                ? revision
                : revision.toBuilder().setTask(shown(revision.getTask())).build();
    }

    public static Cluster shown(Cluster cluster) {
        var shown = cluster.toBuilder()
                .setSpec(ClusterSettings.inForce(cluster))
                .clearActiveDataKey()
                .clearDataKeyRotation()
                .clearUnlockKey()
                .clearStackKeySeeds()
                .clearDashboard();
        shown.getRootCaBuilder().clearKeyPem().clearWorkerTokenSecret().clearManagerTokenSecret();
        if (shown.getRootCa().hasRotation()) {
            shown.getRootCaBuilder()
                    .getRotationBuilder()
                    .clearKeyPem()
                    .clearWorkerTokenSecret()
                    .clearManagerTokenSecret();
        }
        shown.getSpecBuilder().clearSigningCaKeyPem();
        if (cluster.hasBackupTarget()) {
            shown.getBackupTargetBuilder().clearVolumes().clearState();
        }
        return shown.build();
    }

    private static boolean isShownAsStored(TaskSpec task) {
        return !task.getContainer().hasPull();
    }

    private static ServiceSpec shown(ServiceSpec spec) {
        return spec.toBuilder().setTask(shown(spec.getTask())).build();
    }

    private static TaskSpec shown(TaskSpec task) {
        var shown = task.toBuilder();
        shown.getContainerBuilder().clearPull();
        return shown.build();
    }
}
