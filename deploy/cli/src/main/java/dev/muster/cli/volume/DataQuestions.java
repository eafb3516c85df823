package dev.muster.cli.volume;

import dev.muster.api.PreviewStorageRequest;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageResponse;
import dev.muster.api.Volume;
import dev.muster.api.call.StorageCalls;
import dev.muster.api.label.VolumeLabels;
import dev.muster.api.text.LetterCase;
import dev.muster.api.volume.StorageOperations;
import dev.muster.cli.command.Consent;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.command.Queries;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.progress.StorageProgress;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.Route;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What a person is asked before the data of a volume is replaced or deleted. */
final class DataQuestions {
    private DataQuestions() {}

    /**
     * Makes a call, after asking if its preview says that something is at stake.
     *
     * @return its answer, without the warnings that the person has read already
     */
    static StorageResponse askAndCall(
            Invocation invocation,
            PreviewStorageRequest.Builder request,
            String question,
            Supplier<StorageResponse> call) {
        if (!Consent.isNeeded(invocation)) {
            return call.get();
        }
        var preview = invocation.call(StorageCalls.previewStorage(), request.build());
        // A node may be marked as down a moment later, and then the call would replace data without a question.
        if (request.hasRestore() && preview.getOperationsCount() == 0) {
            return preview;
        }
        var shown = consequences(preview);
        if (!shown.isEmpty()) {
            Consent.require(invocation, shown, question);
        }
        var answer = call.get();
        var news = answer.getWarningsList().stream()
                .filter(warning ->
                        shown.stream().noneMatch(line -> withoutAge(line).equals(withoutAge(warning))));
        return answer.toBuilder().clearWarnings().addAllWarnings(news.toList()).build();
    }

    /** An age in parentheses has grown while the person was reading. */
    private static String withoutAge(String warning) {
        return warning.replaceAll("\\(.*?\\)", "");
    }

    /** An adoption without warnings only confirms the data that the volume has. */
    private static List<String> consequences(StorageResponse preview) {
        var operations = preview.getOperationsList().stream()
                .filter(operation -> operation.getType() != StorageOperation.Type.ADOPT)
                .map(operation -> "This begins the " + StorageOperations.title(operation, id -> id) + ".");
        return Stream.concat(operations, preview.getWarningsList().stream()).toList();
    }

    /** Asks only if this node has the newest data of a volume that the cluster looks after. */
    static void askToRemove(Invocation invocation, String name, Route route) {
        if (!Consent.isNeeded(invocation)) {
            return;
        }
        loss(invocation, name, route)
                .ifPresent(text -> Consent.require(invocation, List.of(text), "Remove " + name + "?"));
    }

    private static Optional<String> loss(Invocation invocation, String name, Route route) {
        var self = Queries.self(invocation.daemon());
        var start = "This deletes the data of volume " + name + " on " + self.getHostname();
        try {
            if (self.getControlAvailable()) {
                return StorageProgress.list(invocation).getVolumesList().stream()
                        .filter(one ->
                                one.getName().equals(name) && one.getHome().equals(self.getNodeId()))
                        .findFirst()
                        .map(volume -> start + ", which is its newest. " + copies(invocation, volume));
            }
            var labels = invocation.get(route).textMap("Labels");
            if (VolumeLabels.POLICY.stream().noneMatch(labels::containsKey)) {
                return Optional.empty();
            }
            return Optional.of(
                    start + ", which may be its newest. `muster volume status` on a manager lists its copies.");
        } catch (DaemonFailure failure) {
            return failure.isNotFound()
                    ? Optional.empty()
                    : Optional.of(start + ". Its copies are not known: " + failure.daemonMessage());
        }
    }

    private static String copies(Invocation invocation, Volume volume) {
        var backup = StorageOperations.lastBackup(volume)
                .map(last -> "Its last backup is from "
                        + LetterCase.lower(RelativeTime.ago(last.getAt(), invocation.now())) + ".")
                .orElse("It has no backup.");
        return volume.hasStandby()
                ? backup + " Its standby copy from "
                        + LetterCase.lower(RelativeTime.ago(volume.getStandby().getAt(), invocation.now()))
                        + " is kept for a day."
                : backup;
    }
}
