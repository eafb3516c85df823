/**
 * The work on the data in volumes that managers assign to this node: clones, copies between nodes, and putting a copy in
 * a volume's place. May use {@code volume}, {@code container}, {@code task} and {@code runtime}, but not the agent. Start
 * at {@link dev.muster.worker.storage.NodeStorage}; the decisions are in {@code worker/docs/copies-of-volumes.md}.
 */
@NullMarked
package dev.muster.worker.storage;

import org.jspecify.annotations.NullMarked;
