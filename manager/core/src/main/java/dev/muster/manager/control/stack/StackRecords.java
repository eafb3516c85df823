package dev.muster.manager.control.stack;

import dev.muster.api.Actor;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.Names;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Stack;
import dev.muster.api.StackFile;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.stack.StackTexts;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Records who last deployed a stack, when, and from which files. The record is part of the deploy's change set. Pure.
 */
final class StackRecords {
    private StackRecords() {}

    /**
     * Returns the files and their inputs. A deploy without files is recorded only if an older record exists, whose files
     * would otherwise seem to belong to it.
     */
    static Stack keep(ClusterState state, ChangeSetBuilder changes, ApplyStackRequest request) {
        var name = request.getStack().getNamespace();
        var sources = Stack.newBuilder()
                .addAllFiles(StackTexts.bounded(request.getFilesList()))
                .setFromEditor(request.getFromEditor());
        if (request.hasVariables() && request.getVariables().getSerializedSize() <= StackTexts.MAX_BYTES) {
            sources.setVariables(request.getVariables());
        }
        if (request.hasInputs() && StackTexts.fits(request.getInputs())) {
            sources.setInputs(request.getInputs());
        }
        if (request.getFilesCount() > 0 || state.stacks().containsKey(name)) {
            restore(state, changes, name, sources.build());
        }
        return sources.build();
    }

    /** Makes these the stack's files, from which the next edit begins. */
    static void restore(ClusterState state, ChangeSetBuilder changes, String name, Stack sources) {
        var record = sources.toBuilder()
                .setId(name)
                .clearMeta()
                .setActor(changes.actor().orElseGet(Actor::getDefaultInstance));
        var stored = state.stacks().get(name);
        if (stored == null) {
            changes.create(record.build());
        } else {
            changes.update(record.setMeta(stored.getMeta()).build());
        }
    }

    /** Replaces the files of the record that was read. They now give these services. */
    static Stack edit(
            ClusterState state,
            ChangeSetBuilder changes,
            Stack read,
            List<StackFile> files,
            List<ServiceSpec> services) {
        if (!read.equals(state.stacks().getOrDefault(read.getId(), Stack.getDefaultInstance()))) {
            throw ControlFailure.precondition("somebody else has changed it just now");
        }
        var edited = new TreeMap<String, ServiceSpec>();
        Stream.concat(read.getEditedList().stream(), services.stream())
                .forEach(spec -> edited.put(Names.of(spec), spec));
        var record = read.toBuilder()
                .clearFiles()
                .addAllFiles(files)
                .clearEdited()
                .addAllEdited(edited.values())
                .build();
        restore(state, changes, read.getId(), record);
        return record;
    }

    static void forget(ClusterState state, ChangeSetBuilder changes, String name) {
        Optional.ofNullable(state.stacks().get(name)).ifPresent(changes::delete);
        StackDeploys.of(state, name).forEach(changes::delete);
    }
}
