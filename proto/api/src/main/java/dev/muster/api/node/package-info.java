/**
 * What nodes report about themselves, with its rules and words: problems, clocks, certificates and events. Pure. Start
 * reading at {@link dev.muster.api.node.NodeProblems}.
 */
@NullMarked
package dev.muster.api.node;

import org.jspecify.annotations.NullMarked;
