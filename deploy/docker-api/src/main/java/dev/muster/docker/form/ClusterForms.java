package dev.muster.docker.form;

import dev.muster.api.ClusterSpec;
import dev.muster.api.ConfigSpec;
import dev.muster.api.Durations;
import dev.muster.api.ExternalCa;
import dev.muster.api.NodeSpec;
import dev.muster.api.SecretSpec;
import dev.muster.manager.state.settings.ClusterSettings;

/** The forms of the specs of clusters, nodes, networks, secrets and configs. */
public final class ClusterForms {
    private static final int TASK_HISTORY_LIMIT = 5;

    /** Role and availability are required: without them a node would become an active worker. */
    public static final Form<NodeSpec> NODE = Form.of(NodeSpec.getDefaultInstance())
            .inline("annotations", SharedForms.LABELLED)
            .required("Role")
            .required("Availability");

    /** Secrets are written once, and never shown again. */
    public static final Form<SecretSpec> SECRET = Form.of(SecretSpec.getDefaultInstance())
            .inline("annotations", SharedForms.NAMED)
            .hidden("Data", "data", PlainCodecs.BASE64)
            .some("Driver", "driver", SharedForms.DRIVER)
            .some("Templating", "templating", SharedForms.DRIVER);

    public static final Form<ConfigSpec> CONFIG = Form.of(ConfigSpec.getDefaultInstance())
            .inline("annotations", SharedForms.NAMED)
            .some("Data")
            .some("Templating", "templating", SharedForms.DRIVER);

    private static final Form<ExternalCa> EXTERNAL_CA = Form.of(ExternalCa.getDefaultInstance())
            .always("Protocol")
            .always("URL")
            .some("Options")
            .always("CACert", "ca_certificate_pem");

    private static final Form<ClusterSpec> RAFT = part().always("SnapshotInterval")
            .always("KeepOldSnapshots")
            .always("LogEntriesForSlowFollowers")
            .always("ElectionTick")
            .always("HeartbeatTick");

    private static final Form<ClusterSpec> CA = part().always("NodeCertExpiry")
            .some("ExternalCAs", "external_cas", EXTERNAL_CA)
            .some("SigningCACert", "signing_ca_certificate_pem", PlainCodecs.TEXT_OF_BYTES)
            .hidden("SigningCAKey", "signing_ca_key_pem", PlainCodecs.TEXT_OF_BYTES)
            .some("ForceRotate", "ca_force_rotate");

    public static final Form<ClusterSpec> CLUSTER = part().inline("annotations", SharedForms.NAMED)
            .group("Orchestration", part().always("TaskHistoryRetentionLimit", "task_history_limit"))
            .group("Raft", RAFT)
            .group("Dispatcher", part().always("HeartbeatPeriod"))
            .group("CAConfig", CA)
            .group("TaskDefaults", part().some("LogDriver", "log_driver", SharedForms.DRIVER))
            .group("EncryptionConfig", part().always("AutoLockManagers", "autolock"))
            .shown(ClusterForms::withDefaults);

    private ClusterForms() {}

    private static Form<ClusterSpec> part() {
        return Form.of(ClusterSpec.getDefaultInstance());
    }

    private static ClusterSpec withDefaults(ClusterSpec spec) {
        var shown = spec.toBuilder()
                .setHeartbeatPeriod(Durations.of(ClusterSettings.heartbeatPeriod(spec)))
                .setNodeCertExpiry(Durations.of(ClusterSettings.certificateLifetime(spec)));
        if (!spec.hasTaskHistoryLimit()) {
            shown.setTaskHistoryLimit(TASK_HISTORY_LIMIT);
        }
        if (spec.getSnapshotInterval() == 0) {
            shown.setSnapshotInterval(ClusterSettings.SNAPSHOT_INTERVAL);
        }
        if (spec.getLogEntriesForSlowFollowers() == 0) {
            shown.setLogEntriesForSlowFollowers(ClusterSettings.ENTRIES_FOR_SLOW_FOLLOWERS);
        }
        return shown.setElectionTick(ClusterSettings.electionTick(spec))
                .setHeartbeatTick(ClusterSettings.heartbeatTick(spec))
                .build();
    }
}
