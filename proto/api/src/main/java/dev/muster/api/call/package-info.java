/**
 * The calls that users make, each with its messages and its least role. Clients, front ends and the gate all use these
 * declarations. Start reading at {@link dev.muster.api.call.ControlCalls}.
 */
@NullMarked
package dev.muster.api.call;

import org.jspecify.annotations.NullMarked;
