package dev.muster.manager.dashboard;

import dev.muster.api.AuditSubject;
import dev.muster.api.ConsequenceLists;
import dev.muster.api.FollowStackRequest;
import dev.muster.api.FollowedStack;
import dev.muster.api.Kind;
import dev.muster.api.StackAction;
import dev.muster.api.UnfollowStackRequest;
import dev.muster.api.call.FollowCalls;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.follow.Following;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.Outcome.Html;
import dev.muster.manager.dashboard.page.JtefollowPlanGenerated;
import dev.muster.manager.dashboard.page.JtewebhookGenerated;
import dev.muster.manager.dashboard.view.deploy.PlanView;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
import dev.muster.stack.HiddenValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Supplier;

/** Actions on the repository that a stack follows. Stored values of variables go into a deploy, and into no answer. One request. */
record FollowActions(Calls calls) {

    static void addTo(Actions actions) {
        Rule rule = FollowCalls.follow().rule();
        actions.of(FollowActions::new, "stack")
                // Unlike other plans, this one sends credentials to a server that the user chooses.
                .add("plan-follow", rule.recording(Recorded.OUTCOME), FollowActions::plan)
                .add("follow-stack", rule, FollowActions::follow)
                .add("check-repository", rule, FollowActions::check)
                .add("show-webhook", rule, FollowActions::webhook)
                .add("unfollow-stack", FollowCalls.unfollow().rule(), FollowActions::unfollow);
    }

    private Html plan(Form form) {
        FollowedStack stored = storedOrNone(form);
        var request = request(form, stored);
        var hidden = hidden(request, stored);
        var preview = hiding(hidden, () -> calls.preview(request));
        var warnings = new ArrayList<String>();
        if (stored.hasSource()
                && !stored.getSource().getUrl().equals(request.getSource().getUrl())) {
            warnings.add(
                    stored.getId() + " stops following " + stored.getSource().getUrl() + ".");
        }
        preview.plan().getWarningsList().stream().map(hidden).forEach(warnings::add);
        boolean unchanged = request.getSource().equals(stored.getSource())
                && preview.commit().equals(stored.getDeployed().getCommit())
                && !stored.hasFailure()
                && preview.plan().getActionsList().stream()
                        .allMatch(action -> action.getAction() == StackAction.Action.UNCHANGED);
        var plan = PlanView.of(
                ConsequenceLists.hiding(hidden, preview.plan()).toBuilder()
                        .clearWarnings()
                        .build(),
                warnings,
                List.of(),
                unchanged ? "" : Deployment.fingerprint(form) + preview.plan().getPlanId(),
                preview.specs(),
                text -> hidden.apply(preview.hidden().apply(text)));
        return Html.of(
                out -> JtefollowPlanGenerated.render(out, null, FollowCalls.shortCommit(preview.commit()), plan));
    }

    /** Does exactly what was previewed. */
    private Done follow(Form form) {
        String fingerprint = Deployment.fingerprint(form);
        String previewed = form.optional("previewed").orElse("");
        if (!previewed.startsWith(fingerprint) || previewed.equals(fingerprint)) {
            throw new HttpFailure(409, "The settings have changed since the preview. Show the changes again.");
        }
        FollowedStack stored = storedOrNone(form);
        var request = request(form, stored);
        var hidden = hidden(request, stored);
        var done = hiding(
                hidden,
                () -> calls.follow(
                        request.toBuilder()
                                .addAllAccepted(form.accepted(
                                        () -> calls.preview(request).plan(), hidden))
                                .build(),
                        previewed.substring(fingerprint.length())));
        return new Done(request.getName() + " follows its repository, from commit "
                        + FollowCalls.shortCommit(done.getCommit()) + ".")
                .thenGoTo("/stacks/" + request.getName());
    }

    /** Stored variables keep their values, unless the form replaces or removes them. */
    private static FollowStackRequest request(Form form, FollowedStack stored) {
        var variables = new HashMap<>(stored.getSource().getVariablesMap());
        variables.keySet().removeIf(name -> form.has(EditedStack.UNSET + name));
        // The error of a wrong line would quote it, and it may be a password.
        if (form.text("variables").lines().anyMatch(line -> !line.isBlank() && line.indexOf('=') < 1)) {
            throw new HttpFailure(400, "Write each variable as NAME=VALUE, on a line of its own.");
        }
        variables.putAll(Form.variables(form.text("variables"), "Variables"));
        var files = form.text("files")
                .lines()
                .map(String::strip)
                .filter(file -> !file.isEmpty())
                .toList();
        return FollowStackRequest.newBuilder()
                .setName(form.text("stack").strip())
                .setShowsConsequences(true)
                .setSource(stored.getSource().toBuilder()
                        .setUrl(form.text("url").strip())
                        .setBranch(form.text("branch").strip())
                        .clearFiles()
                        .addAllFiles(files)
                        .setCredentials(form.text("credentials").strip())
                        .clearVariables()
                        .putAllVariables(variables)
                        .setPrune(form.has("prune"))
                        .setNoResolveImage(form.has("no-resolve-image")))
                .build();
    }

    private static HiddenValues hidden(FollowStackRequest request, FollowedStack stored) {
        return new HiddenValues(
                List.of(
                        request.getSource().getVariablesMap(),
                        stored.getSource().getVariablesMap()),
                List.of());
    }

    private static <T> T hiding(HiddenValues hidden, Supplier<T> call) {
        try {
            return call.get();
        } catch (ControlFailure refusal) {
            throw new ControlFailure(refusal.code(), hidden.apply(refusal.text()));
        }
    }

    private FollowedStack storedOrNone(Form form) {
        return calls.followedStack(form.text("stack").strip()).orElse(FollowedStack.getDefaultInstance());
    }

    private FollowedStack stored(Form form) {
        return calls.followedStack(form.text("stack"))
                .orElseThrow(() -> new HttpFailure(409, form.text("stack") + " does not follow a repository."));
    }

    /** Does what a call of the webhook does. */
    private Done check(Form form) {
        if (!calls.requestCheck(stored(form))) {
            throw Form.changed();
        }
        return new Done("The repository is checked in a few seconds. A new commit is deployed at once.");
    }

    private Html webhook(Form form) {
        FollowedStack stack = stored(form);
        calls.recordShown(
                "ShowWebhook",
                AuditSubject.newBuilder()
                        .setKind(Kind.KIND_STACK)
                        .setId(stack.getId())
                        .setName(stack.getId()),
                "");
        String path = Following.WEBHOOK_PATH + stack.getWebhookToken();
        return Html.of(out -> JtewebhookGenerated.render(out, null, stack.getId(), path));
    }

    private Done unfollow(Form form) {
        calls.call(
                FollowCalls.unfollow(),
                UnfollowStackRequest.newBuilder().setName(form.text("stack")).build());
        return new Done(form.text("stack") + " no longer follows its repository.");
    }
}
