package dev.muster.manager.consensus.membership;

import dev.muster.api.DataKey;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** The keys that open log and snapshots, as this manager has them. A boundary: a file is behind it. Any thread. */
public interface DataKeys {
    List<DataKey> keys();

    /** The id of the key that seals now. */
    String active();

    /** Creates a key, which is on the disk when this returns. */
    DataKey make();

    /** Keeps keys of other managers; they are on the disk when this returns. */
    void keep(Collection<DataKey> keys);

    /** The ids of the keys that this manager's log and snapshots may name. */
    Set<String> needed();
}
