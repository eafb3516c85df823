/**
 * The node's side of the managers' dispatcher: a session with one manager at a time, which receives assignments and
 * sends statuses and logs. {@link dev.muster.worker.agent.Agent} is the entry point. {@code AgentSession} is one
 * session. {@code AssignmentSet} is the state that the managers want, as a value. {@code AssignmentApplier} applies it
 * in this order: journal, tasks, networks, acknowledgement. {@code CallServer} runs the calls that managers make to
 * this node, with the handlers that {@code Agent} adds.
 *
 * <p>Without managers, the last assignments stay in force. May depend on {@code task}, {@code journal}, {@code log},
 * {@code lock}, {@code volume}, {@code event}, {@code runtime}, {@code usage} and on {@code dev.muster.pki} for
 * channels. Start reading at {@code Agent}, then {@code AssignmentSet}.
 */
@NullMarked
package dev.muster.worker.agent;

import org.jspecify.annotations.NullMarked;
