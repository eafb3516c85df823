/**
 * The object model of the whole project: the messages generated from {@code src/main/proto}, and small pure code beside
 * them. The messages are the model everywhere, in the log, in memory and on the wire; they are never mapped to other
 * classes.
 *
 * <p>May depend on protobuf, the JDK and {@code dev.muster.rpc}, with which the calls are declared. Start reading at
 * {@code objects.proto}; then {@link dev.muster.api.service.TaskStates}, which defines the legal changes of a task's
 * state, and {@link dev.muster.api.Ids} and {@link dev.muster.api.Names}, which define ids and names.
 */
@NullMarked
package dev.muster.api;

import org.jspecify.annotations.NullMarked;
