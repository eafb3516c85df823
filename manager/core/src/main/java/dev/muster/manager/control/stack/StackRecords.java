package dev.muster.manager.control.stack;

import dev.muster.api.Actor;
import dev.muster.api.ApplyStackRequest;
import dev.muster.api.Stack;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.FeatureLevels;
import dev.muster.stack.StackTexts;
import java.util.Optional;

/**
 * Records who last deployed a stack, when, and from which files. The record is part of the deploy's change set. Pure.
 */
final class StackRecords {
    private StackRecords() {}

    /**
     * A deploy without files is recorded only if an older record exists, whose files would otherwise seem to belong to
     * it.
     */
    static void keep(ClusterState state, ChangeSetBuilder changes, ApplyStackRequest request) {
        var name = request.getStack().getNamespace();
        var stored = Optional.ofNullable(state.stacks().get(name));
        if (!FeatureLevels.keepsStackFiles(state) || (request.getFilesCount() == 0 && stored.isEmpty())) {
            return;
        }
        var record = stored.map(Stack::toBuilder)
                .orElseGet(() -> Stack.newBuilder().setId(name))
                .clearFiles()
                .clearVariables()
                .clearInputs()
                .addAllFiles(StackTexts.bounded(request.getFilesList()))
                .setActor(changes.actor().orElseGet(Actor::getDefaultInstance));
        if (request.hasVariables() && request.getVariables().getSerializedSize() <= StackTexts.MAX_BYTES) {
            record.setVariables(request.getVariables());
        }
        if (request.hasInputs() && FeatureLevels.keepsStackInputs(state) && StackTexts.fits(request.getInputs())) {
            record.setInputs(request.getInputs());
        }
        if (stored.isPresent()) {
            changes.update(record.build());
        } else {
            changes.create(record.build());
        }
    }

    static void forget(ClusterState state, ChangeSetBuilder changes, String name) {
        Optional.ofNullable(state.stacks().get(name)).ifPresent(changes::delete);
    }
}
