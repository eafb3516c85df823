package dev.muster.manager.dashboard;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.text.LetterCase;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.http.Router;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.view.PageText;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.Rule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The actions on the pages. Each action is {@code POST /do/NAME}, handled by a class for its kind of object. It makes
 * the same call as the command line, with the version that the page showed: if the object has changed since, nothing
 * happens. Any thread.
 *
 * @param changed runs after each action that is not a plan
 */
record Actions(Router router, Supplier<Control> control, Runnable changed) {
    private static final JsonMapper JSON = new JsonMapper();

    /** Forms may contain stack files, and 5 MB of files that these name, as base64. */
    private static final int MAX_FORM_BYTES = 8 * 1024 * 1024;

    /** Adds all actions that need only the calls. */
    static Router addTo(Router router, Supplier<Control> control, Runnable changed) {
        var actions = new Actions(router, control, changed);
        ServiceActions.addTo(actions);
        ReplacementActions.addTo(actions);
        ImageActions.addTo(actions);
        ServiceFormActions.addTo(actions);
        VolumeFormActions.addTo(actions);
        MarkedServices.addTo(actions);
        TaskActions.addTo(actions);
        StackActions.addTo(actions);
        FollowActions.addTo(actions);
        NodeActions.addTo(actions);
        PruneActions.addTo(actions);
        ObjectActions.addTo(actions);
        StorageActions.addTo(actions);
        PayloadActions.addTo(actions);
        RegistryActions.addTo(actions);
        AddressActions.addTo(actions);
        ClusterActions.addTo(actions);
        SettingsActions.addTo(actions);
        TargetActions.addTo(actions);
        UserActions.addTo(actions);
        AccountActions.addTo(actions);
        return router;
    }

    /** Adds the actions of one class. */
    interface Group<T> {
        /** The rule is that of the call that the action makes, or a stricter one. */
        Group<T> add(String name, Rule rule, BiFunction<T, Form, Outcome> action);
    }

    /** @param field names the object in these forms, unless a rule has another field */
    <T> Group<T> of(Function<Calls, T> handler, String field) {
        return new Group<>() {
            @Override
            public Group<T> add(String name, Rule rule, BiFunction<T, Form, Outcome> action) {
                Rule own = rule.place() == Rule.Place.PATH && !field.isEmpty()
                        ? rule.objectIn(Rule.Place.BODY, field)
                        : rule;
                router.add(
                        "POST",
                        "/do/" + name,
                        name.equals("deploy") ? own : own.named(auditName(name)),
                        exchange -> answer(
                                exchange,
                                !name.startsWith("plan-"),
                                form -> action.apply(
                                        handler.apply(new Calls(control.get(), exchange.caller())), form)));
                return this;
            }
        };
    }

    /** {@code remove-service} becomes {@code RemoveService}. */
    private static String auditName(String name) {
        return Stream.of(name.split("-", -1))
                .map(word -> LetterCase.upper(word.substring(0, 1)) + word.substring(1))
                .collect(Collectors.joining());
    }

    /** @param changes false for a plan, which forms ask for after each edit */
    private void answer(Exchange exchange, boolean changes, Function<Form, Outcome> action) throws IOException {
        Outcome outcome;
        try {
            outcome = action.apply(Form.of(exchange, MAX_FORM_BYTES));
        } catch (RpcFailure failure) {
            refuse(exchange, refused(failure));
            return;
        } catch (HttpFailure failure) {
            refuse(exchange, failure);
            return;
        }
        if (changes) {
            changed.run();
        }
        switch (outcome) {
            case Outcome.Html part ->
                exchange.respond(200, "text/html; charset=utf-8", part.html().getBytes(StandardCharsets.UTF_8));
            case Outcome.Done done -> respond(exchange, 200, JSON.valueToTree(done), PageText.linked(done.message()));
        }
    }

    /** The usual answer to a failure has no place for links. */
    private static void refuse(Exchange exchange, HttpFailure failure) throws IOException {
        var shown = PageText.linked(failure.text());
        if (shown.links().isEmpty()) {
            throw shown.text().equals(failure.text()) ? failure : new HttpFailure(failure.status(), shown.text());
        }
        respond(exchange, failure.status(), JSON.createObjectNode(), shown);
    }

    private static void respond(Exchange exchange, int status, ObjectNode answer, PageText message) throws IOException {
        answer.put("message", message.text()).set("links", JSON.valueToTree(message.links()));
        exchange.respond(status, "application/json", JSON.writeValueAsBytes(answer));
    }

    private static HttpFailure refused(RpcFailure failure) {
        return failure.isVersionConflict()
                ? Form.changed()
                : new HttpFailure(failure.code().httpStatus(), failure.text());
    }
}
