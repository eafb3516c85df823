package dev.muster.docker.request;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.Rule;
import java.io.IOException;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Adds routes of Docker's API to a router, and turns their expected failures into error responses.
 *
 * @param status the status for a failure that is not an {@link RpcFailure}; throws one that it does not expect
 */
public record DockerRouter(Router router, ToIntFunction<RuntimeException> status) {
    /** Answers one kind of request. */
    @FunctionalInterface
    public interface Action {
        void answer(DockerRequest request) throws IOException, InterruptedException;
    }

    public DockerRouter(Router router) {
        this(router, unexpected -> {
            throw unexpected;
        });
    }

    public DockerRouter add(String method, String pattern, Rule rule, Action action) {
        router.add(method, pattern, rule, exchange -> {
            try {
                action.answer(new DockerRequest(exchange));
            } catch (RpcFailure e) {
                throw new HttpFailure(e.code().httpStatus(), e.text());
            } catch (RuntimeException e) {
                throw new HttpFailure(status.applyAsInt(e), String.valueOf(e.getMessage()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("the client has disconnected, or the daemon is stopping", e);
            }
        });
        return this;
    }

    /** Adds a route that reads, and responds with JSON. */
    public DockerRouter get(String pattern, Rule rule, Function<DockerRequest, JsonNode> read) {
        return add("GET", pattern, rule, request -> request.respond(read.apply(request)));
    }
}
