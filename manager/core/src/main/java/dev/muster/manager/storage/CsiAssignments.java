package dev.muster.manager.storage;

import dev.muster.api.ClusterVolume;
import dev.muster.api.CsiReport;
import dev.muster.api.CsiStep;
import dev.muster.api.CsiWork;
import dev.muster.api.Timestamps;
import dev.muster.host.Backoff;
import dev.muster.manager.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The work that nodes have for cluster volumes, and what their reports change. Pure. */
public final class CsiAssignments {
    private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(64));
    private static final int MAX_ERROR = 1000;

    /** CSI limits each map to 4 KiB. */
    private static final int MAX_REPORT_BYTES = 32 << 10;

    private CsiAssignments() {}

    /** The nodes that have work for the volume. */
    public static Stream<String> nodes(ClusterVolume volume) {
        return Stream.concat(
                        Stream.of(volume.getStep().getWorker()),
                        volume.getAttachmentsList().stream()
                                .flatMap(one ->
                                        Stream.of(one.getNodeId(), one.getStep().getWorker())))
                .filter(id -> !id.isEmpty());
    }

    public static List<CsiWork> of(ClusterState state, String nodeId) {
        var assignments = new ArrayList<CsiWork>();
        for (var volume : state.clusterVolumes().values()) {
            if (isAssigned(volume.getStep(), nodeId)) {
                assignments.add(work(
                                state,
                                volume,
                                volume.getStep().getWorkId(),
                                volume.getStep().getType())
                        .build());
            }
            for (var attachment : volume.getAttachmentsList()) {
                var step = attachment.getStep();
                if (isAssigned(step, nodeId)) {
                    assignments.add(work(state, volume, step.getWorkId(), step.getType())
                            .setAttachment(attachment)
                            .build());
                }
                if (attachment.getNodeId().equals(nodeId)) {
                    var use = work(state, volume, attachment.getId(), CsiWork.Type.USE)
                            .setAttachment(attachment);
                    assignments.add((attachment.hasStep() ? use.clearSecrets() : use).build());
                }
            }
        }
        return assignments;
    }

    private static boolean isAssigned(CsiStep step, String nodeId) {
        return !step.getWorkId().isEmpty() && step.getWorker().equals(nodeId);
    }

    private static CsiWork.Builder work(ClusterState state, ClusterVolume volume, String id, CsiWork.Type type) {
        var work = CsiWork.newBuilder()
                .setId(id)
                .setType(type)
                .setSpec(volume.getSpec())
                .setVolume(volume.getCreated());
        if (type != CsiWork.Type.RELEASE) {
            volume.getSpec()
                    .getSecretsMap()
                    .forEach((key, name) -> state.secretNamed(name)
                            .ifPresent(secret -> work.putSecrets(
                                    key, secret.getSpec().getData().toStringUtf8())));
        }
        return work;
    }

    /** The volume after a node's report; empty if the work is not assigned to that node. */
    public static Optional<ClusterVolume> reported(ClusterState state, String nodeId, CsiReport report, Instant now) {
        Predicate<CsiStep> meant =
                step -> isAssigned(step, nodeId) && step.getWorkId().equals(report.getWorkId());
        var error = report.getError().isEmpty() && report.getSerializedSize() > MAX_REPORT_BYTES
                ? "the driver's response is too large"
                : report.getError();
        for (var volume : state.clusterVolumes().values()) {
            var next = volume.toBuilder();
            if (meant.test(volume.getStep())) {
                if (!error.isEmpty()) {
                    next.setStep(failed(volume.getStep(), error, now));
                } else if (volume.getStep().getType() == CsiWork.Type.CREATE) {
                    next.setCreated(report.getCreated()).clearStep();
                } else {
                    next.clearCreated().clearStep();
                }
                return Optional.of(next.build());
            }
            for (int i = 0; i < volume.getAttachmentsCount(); i++) {
                var step = volume.getAttachments(i).getStep();
                if (!meant.test(step)) {
                    continue;
                }
                if (!error.isEmpty()) {
                    next.getAttachmentsBuilder(i).setStep(failed(step, error, now));
                } else if (step.getType() == CsiWork.Type.ATTACH) {
                    next.getAttachmentsBuilder(i)
                            .putAllContext(report.getContextMap())
                            .clearStep();
                } else if (step.getType() == CsiWork.Type.RELEASE) {
                    next.getAttachmentsBuilder(i).setStep(CsiStep.newBuilder().setType(CsiWork.Type.DETACH));
                } else {
                    next.removeAttachments(i);
                }
                return Optional.of(next.build());
            }
        }
        return Optional.empty();
    }

    private static CsiStep failed(CsiStep step, String error, Instant now) {
        return step.toBuilder()
                .clearWorkId()
                .setFailures(step.getFailures() + 1)
                .setError(error.length() > MAX_ERROR ? error.substring(0, MAX_ERROR) + "…" : error)
                .setRetryAt(Timestamps.of(now.plus(PAUSES.after(step.getFailures() + 1L))))
                .build();
    }
}
