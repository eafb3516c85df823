package dev.muster.manager.dashboard;

import dev.muster.api.Names;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.image.ImageReference;
import dev.muster.api.network.RouteSyntax;
import dev.muster.api.text.LetterCase;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.gate.Views;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.Outcome.Html;
import dev.muster.manager.dashboard.page.JterecipePasswordsGenerated;
import dev.muster.manager.dashboard.page.JterecipePlanGenerated;
import dev.muster.manager.dashboard.page.JterecipeRefusalGenerated;
import dev.muster.manager.dashboard.view.cluster.SetupStep;
import dev.muster.manager.dashboard.view.deploy.PlanView;
import dev.muster.manager.dashboard.view.recipe.Recipe;
import dev.muster.manager.dashboard.view.recipe.RecipeView;
import dev.muster.manager.state.ClusterState;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Creates a stack from a recipe, by filling in the editor's form. It never changes a stack that exists. One request. */
record RecipeActions(Calls calls, Views.View cluster, SecureRandom random) {
    private static final String PREVIEWED = "previewed";
    private static final int PASSWORD_BYTES = 16;

    /** @param volume the one that the text is about; empty if there is none */
    private record Refusal(String text, String volume) {
        Refusal(String text) {
            this(text, "");
        }
    }

    static void addTo(Actions actions, Views views, SecureRandom random) {
        Rule rule = ControlCalls.applyStack().rule();
        actions.of(calls -> new RecipeActions(calls, views.of(calls.caller()), random), "stack")
                .add("plan-recipe", rule.recording(Recorded.NOTHING), RecipeActions::plan)
                .add("deploy-recipe", rule, RecipeActions::deploy);
    }

    private Html plan(Form form) {
        var refusal = refusal(form);
        if (refusal.isPresent()) {
            return Html.of(out -> JterecipeRefusalGenerated.render(
                    out,
                    null,
                    PlanView.waiting(refusal.get().text()),
                    refusal.get().volume()));
        }
        Form editor = withoutPasswords(form);
        PlanView plan = new Deployment(calls).preview(editor).plan();
        if (plan.previewed().isEmpty()) {
            return Html.of(out -> JterecipeRefusalGenerated.render(out, null, plan, ""));
        }
        boolean lacksCertificate = recipe(form) == Recipe.APP
                && !SetupStep.certificates(cluster.state()).done();
        var fields = new TreeMap<>(form.fields());
        fields.put(PREVIEWED, plan.previewed());
        return Html.of(out -> JterecipePlanGenerated.render(
                out, null, stack(form), fields, plan, editor.text("file"), lacksCertificate));
    }

    /** Does what was previewed. The plan's id does not depend on the passwords, which exist only from here on. */
    Outcome deploy(Form form) {
        refusal(form).ifPresent(refusal -> {
            throw new HttpFailure(409, refusal.text());
        });
        String planned = withoutPasswords(form).fingerprint();
        if (!form.text(PREVIEWED).startsWith(planned)) {
            throw new HttpFailure(409, "The settings have changed since the preview. Show the plan again.");
        }
        Recipe recipe = recipe(form);
        Map<String, String> passwords =
                recipe.passwords().stream().collect(Collectors.toMap(key -> key, _ -> password()));
        Form editor = editorForm(form, key -> passwords.getOrDefault(key, ""));
        var fields = new HashMap<>(editor.fields());
        fields.put(PREVIEWED, editor.fingerprint() + form.text(PREVIEWED).substring(planned.length()));
        String message = new Deployment(calls).deploy(new Form(fields, form.accepted()));
        return passwords.isEmpty()
                ? new Done(message + " " + recipe.access()).thenGoTo("/stacks/" + stack(form))
                : Html.of(out -> JterecipePasswordsGenerated.render(out, null, stack(form), recipe, passwords));
    }

    /** Hexadecimal, so that it needs no quoting in a URL or a configuration file. */
    private String password() {
        byte[] bytes = new byte[PASSWORD_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private Optional<Refusal> refusal(Form form) {
        Recipe recipe = recipe(form);
        String stack = stack(form);
        ClusterState state = cluster.state();
        String blocked = RecipeView.of(state, recipe).blocked(recipe);
        if (!blocked.isEmpty()) {
            return Optional.of(new Refusal(blocked + "."));
        }
        if (stack.isEmpty() || Names.problemOfService(stack).isPresent()) {
            return Optional.of(new Refusal("A stack's name has letters, digits, - and _, such as shop."));
        }
        if (RecipeView.exists(state, stack)) {
            return Optional.of(new Refusal("The stack " + stack + " exists already. Choose another name."));
        }
        var volume = RecipeView.oldVolume(state, recipe, stack);
        if (volume.isPresent()) {
            return Optional.of(new Refusal(
                    "The volume " + volume.get() + " still has the data of an earlier stack"
                            + (recipe == Recipe.APP ? ", and its database would not accept a new password" : "")
                            + ". Choose another name, or remove the volume if you no longer need its data.",
                    volume.get()));
        }
        return recipe == Recipe.APP ? mistake(form).map(Refusal::new) : Optional.empty();
    }

    /** The values go into the stack file as they are, so nothing else may pass. */
    private static Optional<String> mistake(Form form) {
        // A wildcard would also need a DNS provider for its certificate.
        if (!RouteSyntax.isHost(host(form)) || host(form).startsWith("*")) {
            return Optional.of("Enter a host name such as shop.example.com, without https://, a port or a path.");
        }
        if (ImageReference.find(form.text("image").strip()).isEmpty()) {
            return Optional.of("Enter an image such as nginx:alpine or registry.example.com/shop:1.0.");
        }
        String port = form.text("port").strip();
        return port.matches("[1-9][0-9]{0,4}") && Integer.parseInt(port) <= 65_535
                ? Optional.empty()
                : Optional.of("Enter a port from 1 to 65535.");
    }

    private static Form withoutPasswords(Form form) {
        return editorForm(form, _ -> "only for the plan");
    }

    private static Form editorForm(Form form, UnaryOperator<String> passwords) {
        Recipe recipe = recipe(form);
        Map<String, String> values = recipe == Recipe.APP
                ? Map.of(
                        "DOMAIN", host(form),
                        "IMAGE", form.text("image").strip(),
                        "PORT", form.text("port").strip())
                : Map.of();
        var fields = new HashMap<>(Map.of("stack", stack(form), "file", recipe.stackFile(values)));
        recipe.files().forEach(file -> upload(fields, file, recipe.read(file)));
        recipe.passwords().forEach(key -> upload(fields, key, passwords.apply(key)));
        return new Form(fields);
    }

    private static void upload(Map<String, String> fields, String file, String content) {
        fields.put(
                NamedFiles.UPLOAD + "/" + file,
                Base64.getEncoder().encodeToString(content.getBytes(StandardCharsets.UTF_8)));
    }

    private static Recipe recipe(Form form) {
        return Recipe.named(form.text("recipe"))
                .orElseThrow(() -> new HttpFailure(400, "There is no recipe " + form.text("recipe") + "."));
    }

    private static String stack(Form form) {
        return form.text("stack").strip();
    }

    private static String host(Form form) {
        return LetterCase.lower(form.text("host").strip());
    }
}
