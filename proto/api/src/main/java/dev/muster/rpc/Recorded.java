package dev.muster.rpc;

/**
 * What the audit log records of a call, apart from refusals. A change of the cluster's state brings its own entry.
 */
public enum Recorded {
    /** Nothing: an ordinary read, or a step of a call that is recorded. */
    NOTHING,
    /** That the call has failed, unless it only reads. */
    FAILURE,
    /** Whether the call has succeeded. */
    OUTCOME,
    /** That the call was made. Its outcome is inside a stream. */
    REQUEST,
    /** That the caller got the join tokens. */
    TOKENS,
    /** That the caller got the values of one service's variables. */
    SERVICE_VALUES,
    /** That the caller got the values of variables in a list or a task. */
    VALUES,
    /** That the caller got the values of a container's variables. */
    CONTAINER_VALUES,
    /** That the call has failed. The route itself records the request, with the task of its container. */
    CONTAINER_ACTION
}
