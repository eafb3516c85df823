package dev.muster.cli.progress;

import dev.muster.api.ListStorageRequest;
import dev.muster.api.ListStorageResponse;
import dev.muster.api.StorageOperation;
import dev.muster.api.StorageResponse;
import dev.muster.api.call.StorageCalls;
import dev.muster.api.volume.StorageOperations;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Shows operations on volumes until they have ended. Runs on the calling thread. */
public final class StorageProgress {
    private StorageProgress() {}

    public static ListStorageResponse list(Invocation invocation) {
        return invocation.call(StorageCalls.listStorage(), ListStorageRequest.getDefaultInstance());
    }

    /** Fails if an operation fails, or if some of what was asked for is refused. */
    public static void await(Invocation invocation, StorageResponse started, boolean detach) {
        started.getWarningsList().forEach(invocation::warn);
        var ids = started.getOperationsList().stream()
                .map(StorageOperation::getId)
                .toList();
        var problems = new ArrayList<>(started.getRefusalsList());
        if (detach) {
            ids.forEach(invocation::print);
        } else if (!ids.isEmpty()) {
            // Not 0: a script must not take an interrupted wait for a backup.
            try (var _ = new InterruptMessage(invocation, false, "muster volume status", 1)) {
                new Watch(invocation, false).until(() -> view(list(invocation), ids));
            } catch (CommandFailure failure) {
                problems.add(failure.getMessage());
            } catch (DaemonFailure | UnreachableFailure failure) {
                problems.add(Watch.lostContact(failure, "muster volume status"));
            }
        }
        CommandFailure.throwIfAny(problems);
    }

    private static View view(ListStorageResponse storage, List<String> ids) {
        var lines = new ArrayList<View.Line>();
        var errors = new ArrayList<String>();
        boolean ended = true;
        for (var operation : storage.getOperationsList()) {
            if (ids.contains(operation.getId())) {
                var title = StorageOperations.title(operation, id -> storage.getHostnamesOrDefault(id, id));
                boolean failed = operation.getStep() == StorageOperation.Step.FAILED;
                lines.add(new View.Line(title, failed ? "failed" : StorageOperations.status(operation)));
                ended &= StorageOperations.ended(operation);
                if (failed) {
                    errors.add("the " + title + " has failed: " + operation.getError());
                }
            }
        }
        if (lines.size() < ids.size()) {
            errors.add("the result of an operation is no longer listed: see `muster volume status`");
        }
        View.End end = errors.isEmpty()
                ? new View.End.Done("")
                : new View.End.Failed(String.join("\n", errors), Optional.empty());
        return new View(lines, false, ended ? Optional.of(end) : Optional.empty());
    }
}
