package dev.muster.manager.dashboard;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.manager.control.Control;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The actions on the pages. Each action is {@code POST /do/NAME}, handled by a class for its kind of object. It makes
 * the same call as the command line, with the version that the page showed: if the object has changed since, nothing
 * happens. Any thread.
 */
final class Actions {
    private static final JsonMapper JSON = new JsonMapper();

    /** Forms may contain stack files. */
    private static final int MAX_FORM_BYTES = 2 * 1024 * 1024;

    private final List<Map<String, Function<Form, Outcome>>> kinds;
    private final Runnable changed;

    /** @param changed runs after each action */
    Actions(Supplier<Control> control, Runnable changed) {
        this.kinds = List.of(
                new ServiceActions(control).byName(),
                new MarkedServices(control).byName(),
                new StackActions(control).byName(),
                new NodeActions(control).byName(),
                new ObjectActions(control).byName(),
                new PayloadActions(control).byName(),
                new ClusterActions(control).byName(),
                new UserActions(control).byName());
        this.changed = changed;
    }

    Router addTo(Router router) {
        kinds.forEach(actions -> actions.forEach(
                (name, action) -> router.add("POST", "/do/" + name, exchange -> answer(exchange, action))));
        return router;
    }

    private void answer(Exchange exchange, Function<Form, Outcome> action) throws IOException {
        Outcome outcome;
        try {
            outcome = action.apply(Form.of(exchange, MAX_FORM_BYTES));
        } catch (RpcFailure failure) {
            throw refused(failure);
        }
        changed.run();
        switch (outcome) {
            case Outcome.Part part ->
                exchange.respond(200, "text/html; charset=utf-8", part.html().getBytes(StandardCharsets.UTF_8));
            case Outcome.Done done -> exchange.respond(200, "application/json", JSON.writeValueAsBytes(done));
        }
    }

    private static HttpFailure refused(RpcFailure failure) {
        return failure.text().equals("update out of sequence")
                ? Form.changed()
                : new HttpFailure(failure.code().httpStatus(), failure.text());
    }
}
