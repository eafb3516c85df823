package dev.muster.manager.dashboard.view;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Contacts between managers, for tests. */
public final class Contacts {
    private Contacts() {}

    public static Freshness.Contact withLeader(String node) {
        return new Freshness.Contact(node, Optional.empty(), 0, 0, Set.of(), "", Map.of());
    }
}
