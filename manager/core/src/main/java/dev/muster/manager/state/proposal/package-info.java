/**
 * The boundary to the replicated log: who may propose changes, and what is kept out of it. Start reading at
 * {@link dev.muster.manager.state.proposal.Proposer}.
 */
@NullMarked
package dev.muster.manager.state.proposal;

import org.jspecify.annotations.NullMarked;
