package dev.muster.rpc;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;

/**
 * The declaration of a call, shared by client and server.
 *
 * @param name service and method: {@code muster.v1.Control/ListNodes}
 * @param rule also holds for the routes of Docker's API and the forms of the dashboard that make this call
 * @param requests parses the request, or each request of a stream
 * @param responses parses the answer, or each answer of a stream
 */
public record Call<Q extends MessageLite, R extends MessageLite>(
        String name, Rule rule, Parser<Q> requests, Parser<R> responses) {
    /** The HTTP path of the call. */
    public String path() {
        return "/" + name;
    }
}
