package dev.muster.docker.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.LetterCase;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.DockerRouter;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.gate.Calls;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.Rule;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Serves control calls as routes of the Docker API, with Docker's status codes and error format. A route has the rule of its call.
 *
 * @param control called for each request; throws the error for the caller while this node is not a manager
 */
record ManagerRoutes(DockerRouter router, Supplier<Control> control) {

    /** Errors that Docker's daemon detects before it calls the cluster, and reports in its own words. */
    private static final Set<RpcCode> NOT_WRAPPED =
            Set.of(RpcCode.NOT_FOUND, RpcCode.PERMISSION_DENIED, RpcCode.UNAVAILABLE);

    /** Marks the refusal of something that Docker can do, so no client matches on it. */
    private static final String NOT_YET = "not supported yet";

    /** Adds a route that reads. */
    void get(String pattern, Rule rule, BiFunction<Calls, DockerRequest, JsonNode> read) {
        router.get(pattern, rule, request -> read.apply(calls(request), request));
    }

    /** Adds a route that reads, with a local response for when this node is not a manager. */
    void get(
            String pattern,
            Rule rule,
            BiFunction<Calls, DockerRequest, JsonNode> read,
            Function<DockerRequest, JsonNode> onWorker) {
        router.get(
                pattern,
                rule,
                request -> manager()
                        .map(found ->
                                read.apply(new Calls(found, request.exchange().caller()), request))
                        .orElseGet(() -> onWorker.apply(request)));
    }

    /** Adds a route that returns a list, which may be long. */
    void list(String pattern, Rule rule, BiFunction<Calls, DockerRequest, Stream<Json>> read) {
        router.add(
                "GET",
                pattern,
                rule,
                request -> JsonList.send(request.exchange(), read.apply(calls(request), request)));
    }

    private Calls calls(DockerRequest request) {
        return new Calls(control.get(), request.exchange().caller());
    }

    /** Empty while this node is not a manager. */
    private Optional<Control> manager() {
        try {
            return Optional.of(control.get());
        } catch (ControlFailure _) {
            return Optional.empty();
        }
    }

    /** A copy that responds with the given status when this node refuses a request because it is not a manager. */
    ManagerRoutes withoutManager(int status) {
        return new ManagerRoutes(router, () -> {
            try {
                return control.get();
            } catch (ControlFailure failure) {
                throw new HttpFailure(status, failure.text());
            }
        });
    }

    /** Adds a route that makes a change and responds with a body. */
    void post(String pattern, Rule rule, int status, BiFunction<Calls, DockerRequest, JsonNode> change) {
        router.add("POST", pattern, rule, request -> request.respond(status, changed(request, change)));
    }

    /** Adds a route that makes a change, with a local response for when this node is not a manager. */
    void post(
            String pattern,
            Rule rule,
            BiFunction<Calls, DockerRequest, JsonNode> change,
            Function<DockerRequest, JsonNode> onWorker) {
        router.add(
                "POST",
                pattern,
                rule,
                request -> request.respond(manager().isPresent() ? changed(request, change) : onWorker.apply(request)));
    }

    /** Adds a route that makes a change and responds without a body. */
    void withoutBody(String method, String pattern, Rule rule, int status, BiConsumer<Calls, DockerRequest> change) {
        withoutBody(method, pattern, rule, status, change, _ -> {});
    }

    /** @param onWorker may throw a better error than that this node is not a manager */
    void withoutBody(
            String method,
            String pattern,
            Rule rule,
            int status,
            BiConsumer<Calls, DockerRequest> change,
            Consumer<DockerRequest> onWorker) {
        router.add(method, pattern, rule, request -> {
            if (manager().isEmpty()) {
                onWorker.accept(request);
            }
            changed(request, (calls, _) -> {
                change.accept(calls, request);
                return status;
            });
            request.exchange().respond(status);
        });
    }

    /**
     * Adds a streaming route. Its thread is interrupted when the client disconnects, because there may be nothing to
     * send for a long time.
     */
    void stream(String pattern, Rule rule, Streaming send) {
        router.add("GET", pattern, rule, request -> {
            request.interruptOnDisconnect();
            send.to(calls(request), request);
        });
    }

    /** Answers a call with a stream of its own. */
    @FunctionalInterface
    interface Streaming {
        void to(Calls calls, DockerRequest request) throws IOException;
    }

    private <R> R changed(DockerRequest request, BiFunction<Calls, DockerRequest, R> change) {
        try {
            return change.apply(calls(request), request);
        } catch (ControlFailure failure) {
            throw new HttpFailure(failure.code().httpStatus(), text(failure));
        }
    }

    /** Formats the error as Docker's daemon passes on swarm's errors: clients match on these words. */
    private static String text(ControlFailure failure) {
        if (NOT_WRAPPED.contains(failure.code()) || failure.text().contains(NOT_YET)) {
            return failure.text();
        }
        String code = Arrays.stream(failure.code().wireName().split("_", -1))
                .map(word -> LetterCase.upper(word.substring(0, 1)) + word.substring(1))
                .collect(Collectors.joining());
        return "rpc error: code = " + code + " desc = " + failure.text();
    }
}
