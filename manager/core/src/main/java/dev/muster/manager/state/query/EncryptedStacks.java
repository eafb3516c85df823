package dev.muster.manager.state.query;

import dev.muster.manager.state.ClusterState;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;

/** The stacks that have encrypted files. Pure. */
public final class EncryptedStacks {
    private EncryptedStacks() {}

    /** The public keys that the last deploy or commit of each stack has needed. Stacks without encrypted files are left out. */
    public static SortedMap<String, Collection<String>> usedKeys(ClusterState state) {
        var used = new TreeMap<String, Collection<String>>();
        state.stacks()
                .forEach((name, stack) ->
                        used.put(name, stack.getInputs().getPublicKeysMap().values()));
        FollowedStacks.all(state)
                .forEach(stack -> used.put(
                        stack.getId(), stack.getDeployed().getPublicKeysMap().values()));
        used.values().removeIf(Collection::isEmpty);
        return used;
    }
}
