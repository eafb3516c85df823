package dev.muster.manager.control.request;

import dev.muster.api.Cluster;
import dev.muster.api.ClusterLogin;
import dev.muster.api.FollowedStack;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.api.ServiceRevision;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskSpec;
import dev.muster.manager.settings.ClusterSettings;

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
        shown.getDeployedBuilder().clearSpecHashes().clearStackHash();
        return shown.build();
    }

    public static Service shown(Service service) {
        var hidesCurrent = hidesCredentials(service.getSpec());
        if (!hidesCurrent && !hidesCredentials(service.getPreviousSpec())) {
            return service;
        }
        var shown = service.toBuilder();
        if (hidesCurrent) {
            shown.setSpec(shown(service.getSpec()));
        }
        if (service.hasPreviousSpec()) {
            shown.setPreviousSpec(shown(service.getPreviousSpec()));
        }
        return shown.build();
    }

    public static ServiceRevision shown(ServiceRevision revision) {
        return revision.getTask().getContainer().hasPull()
                ? revision.toBuilder().setTask(shown(revision.getTask())).build()
                : revision;
    }

    public static Cluster shown(Cluster cluster) {
        var shown = cluster.toBuilder()
                .setSpec(ClusterSettings.inForce(cluster))
                .clearActiveDataKey()
                .clearDataKeyRotation()
                .clearUnlockKey()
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

    private static boolean hidesCredentials(ServiceSpec spec) {
        return spec.getTask().getContainer().hasPull();
    }

    private static ServiceSpec shown(ServiceSpec spec) {
        return spec.toBuilder().setTask(shown(spec.getTask())).build();
    }

    private static TaskSpec shown(TaskSpec task) {
        if (!task.getContainer().hasPull()) {
            return task;
        }
        return task.toBuilder()
                .setContainer(task.getContainer().toBuilder().clearPull())
                .build();
    }
}
