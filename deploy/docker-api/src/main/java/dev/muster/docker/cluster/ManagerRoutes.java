package dev.muster.docker.cluster;

import com.google.protobuf.Message;
import dev.muster.api.check.SpecFailure;
import dev.muster.api.text.LetterCase;
import dev.muster.docker.request.DockerRequest;
import dev.muster.docker.request.DockerRouter;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.rpc.Call;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.Rule;
import java.io.IOException;
import java.util.Arrays;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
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

    /** Adds a route that reads. */
    void get(String pattern, Rule rule, BiFunction<Calls, DockerRequest, Json> read) {
        router.get(pattern, rule, request -> read.apply(calls(request), request).node());
    }

    /** Adds a route that returns a list, which may be long. */
    void list(String pattern, Rule rule, BiFunction<Calls, DockerRequest, Stream<Json>> read) {
        router.add(
                "GET",
                pattern,
                rule,
                request -> JsonList.send(request.exchange(), read.apply(calls(request), request)));
    }

    Calls calls(DockerRequest request) {
        return new Calls(control.get(), request.exchange().caller());
    }

    /** Adds a route that makes a change and responds with a body. */
    void post(String pattern, Rule rule, int status, BiFunction<Calls, DockerRequest, Json> change) {
        router.add("POST", pattern, rule, request -> {
            Json body = inSwarmsWords(() -> change.apply(calls(request), request));
            request.respond(status, body.node());
        });
    }

    /** Adds a route that makes a change and responds without a body. */
    void withoutBody(String method, String pattern, Rule rule, int status, BiConsumer<Calls, DockerRequest> change) {
        router.add(method, pattern, rule, request -> {
            inSwarmsWords(() -> {
                change.accept(calls(request), request);
                return status;
            });
            request.exchange().respond(status);
        });
    }

    /** Adds a route that only makes one call, and responds without a body. */
    <Q extends Message> void call(
            String method,
            String pattern,
            int status,
            Call<Q, ? extends Message> call,
            Function<DockerRequest, Q> message) {
        withoutBody(method, pattern, call.rule(), status, (calls, request) -> calls.call(call, message.apply(request)));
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

    /** Makes a change, and reports a manager's refusal as Docker does. */
    static <R> R inSwarmsWords(Supplier<R> change) {
        try {
            return change.get();
        } catch (ControlFailure failure) {
            throw new HttpFailure(failure.code().httpStatus(), text(failure));
        }
    }

    /** Formats the error as Docker's daemon passes on swarm's errors: clients match on these words. */
    private static String text(ControlFailure failure) {
        // Docker accepts such a spec, so no client matches on its refusal.
        boolean unsupported = failure.getCause() instanceof SpecFailure && failure.code() == RpcCode.UNIMPLEMENTED;
        if (unsupported || NOT_WRAPPED.contains(failure.code())) {
            return failure.text();
        }
        String code = Arrays.stream(failure.code().wireName().split("_", -1))
                .map(word -> LetterCase.upper(word.substring(0, 1)) + word.substring(1))
                .collect(Collectors.joining());
        return "rpc error: code = " + code + " desc = " + failure.text();
    }
}
