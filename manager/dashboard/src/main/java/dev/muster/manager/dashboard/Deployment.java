package dev.muster.manager.dashboard;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.ApplyStackResponse;
import dev.muster.api.Consequence;
import dev.muster.api.ConsequenceLists;
import dev.muster.api.Kind;
import dev.muster.api.Names;
import dev.muster.api.Stack;
import dev.muster.api.StackAction;
import dev.muster.api.StackSpec;
import dev.muster.api.StackVariables;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.text.LetterCase;
import dev.muster.host.SizeText;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.stack.StoredStack;
import dev.muster.manager.dashboard.form.MissingLabels;
import dev.muster.manager.dashboard.view.deploy.PlanView;
import dev.muster.manager.dashboard.view.deploy.StackInputsView;
import dev.muster.manager.text.Words;
import dev.muster.stack.HiddenValues;
import dev.muster.stack.StackResult;
import dev.muster.stack.StackTexts;
import dev.muster.stack.document.Problem;
import dev.muster.stack.load.StackLoader;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Deploys the editor's stack, after a preview of its changes. Any thread. */
record Deployment(Calls calls) {
    private static final int MAX_SECRETS = 100;

    /**
     * @param secrets the external secrets that the user has yet to create
     * @param keeping lines for the file that would keep the routes and the copies that the plan ends
     */
    record Preview(PlanView plan, StackInputsView inputs, List<String> secrets, String keeping) {
        Preview(PlanView plan, StackInputsView inputs) {
            this(plan, inputs, List.of(), "");
        }
    }

    /** The changes that a deployment would make, or what prevents it; and the files and variables that it takes. */
    Preview preview(Form form) {
        StoredStack stored = stored(form);
        var edited = edited(form, stored);
        StackInputsView inputs = edited.inputs();
        HiddenValues hidden = edited.hiddenInMessages();
        if (!(edited.reading().result() instanceof StackResult.Parsed parsed)) {
            List<Problem> mistakes =
                    edited.mistakes().stream().map(hidden::apply).toList();
            return new Preview(mistakes.isEmpty() ? PlanView.needs(inputs) : PlanView.wrong(mistakes), inputs);
        }
        List<String> secrets = missingSecrets(parsed.specs());
        if (!secrets.isEmpty()) {
            String sentence = (secrets.size() == 1 ? "The stack needs the secret " : "The stack needs the secrets ")
                    + Words.few(secrets) + ".";
            return new Preview(
                    PlanView.waiting(hidden.apply(sentence)),
                    inputs,
                    secrets.stream()
                            .filter(name -> hidden.apply(name).equals(name))
                            .toList(),
                    "");
        }
        if (form.text("stack").isBlank()) {
            return new Preview(PlanView.waiting("The stack needs a name."), inputs);
        }
        try {
            return plan(form, stored, edited, parsed, inputs);
        } catch (ControlFailure refusal) {
            return new Preview(PlanView.refused(List.of(hidden.apply(refusal.text()))), inputs);
        }
    }

    private List<String> missingSecrets(StackSpec specs) {
        if (specs.getExternalSecretsCount() == 0) {
            return List.of();
        }
        var present = new PayloadActions(calls)
                .secrets().stream()
                        .map(secret -> LetterCase.lower(Names.of(secret)))
                        .collect(Collectors.toSet());
        return specs.getExternalSecretsList().stream()
                .filter(name -> !present.contains(LetterCase.lower(name)))
                .sorted()
                .limit(MAX_SECRETS)
                .toList();
    }

    private Preview plan(
            Form form, StoredStack stored, EditedStack edited, StackResult.Parsed parsed, StackInputsView inputs) {
        if (!StackTexts.fits(edited.reading().inputs())) {
            return new Preview(
                    PlanView.refused(List.of("Its variables, env files and included files have more than "
                            + SizeText.of(StackTexts.MAX_BYTES)
                            + " together. Move large values into secrets or configs.")),
                    inputs);
        }
        var plan = apply(request(form, edited, parsed).setDryRun(true));
        if (!stored(form).version().equals(stored.version())) {
            return new Preview(PlanView.waiting("The stack was changed just now. Show the changes again."), inputs);
        }
        var lost = lost(form, stored.lastDeploy(), parsed, plan);
        boolean ready = lost.stream().allMatch(PlanView.Lost::accepted);
        HiddenValues hidden = edited.hiddenInMessages();
        var view = PlanView.of(
                ConsequenceLists.hiding(hidden, plan),
                parsed.warnings().stream().map(hidden).toList(),
                lost,
                ready ? fingerprint(form) + plan.getPlanId() : "",
                parsed.specs(),
                edited.hidden());
        return new Preview(view, inputs, List.of(), edited.hidden().apply(keeping(plan, parsed.specs())));
    }

    private String keeping(ApplyStackResponse plan, StackSpec file) {
        var losing = plan.getConsequencesList().stream()
                .filter(Consequence::getLoss)
                .map(Consequence::getService)
                .collect(Collectors.toSet());
        var running = plan.getActionsList().stream()
                .filter(action -> action.getKind() == Kind.KIND_SERVICE
                        && action.getAction() == StackAction.Action.UPDATE
                        && losing.contains(action.getName()))
                .collect(Collectors.toMap(
                        StackAction::getName,
                        action -> new ServiceActions(calls)
                                .service(action.getId())
                                .getSpec()));
        return file.getServicesList().stream()
                .flatMap(spec ->
                        Stream.ofNullable(running.get(Names.of(spec))).map(now -> MissingLabels.lines(now, spec)))
                .filter(lines -> !lines.isEmpty())
                .distinct()
                .collect(Collectors.joining("# And:\n"));
    }

    /**
     * The variables that have no value now, but had one that was not kept. The user must enter each again or accept its
     * loss. If it is not known which had one, any may have, as far as the deploy updates something.
     */
    private static List<PlanView.Lost> lost(Form form, Stack last, StackResult.Parsed parsed, ApplyStackResponse plan) {
        boolean updates =
                plan.getActionsList().stream().anyMatch(action -> action.getAction() == StackAction.Action.UPDATE);
        return parsed.unset().stream()
                .filter(name -> !last.getInputs().containsVariables(name))
                .filter(name -> last.hasVariables()
                        ? last.getVariables().getNamesList().contains(name)
                        : updates && !name.equals(StackLoader.PROFILES))
                .map(name -> new PlanView.Lost(name, last.hasVariables(), form.has(EditedStack.UNSET + name)))
                .toList();
    }

    /** Does exactly what was previewed. Refuses if the form, the stack or an image has changed since. */
    String deploy(Form form) {
        String fingerprint = fingerprint(form);
        String previewed = form.text("previewed");
        if (!previewed.startsWith(fingerprint) || previewed.equals(fingerprint)) {
            throw new HttpFailure(409, "The file has changed since the preview. Show the changes again.");
        }
        if (form.text("stack").isBlank()) {
            throw new HttpFailure(400, "The stack needs a name.");
        }
        var edited = edited(form, stored(form));
        if (!(edited.reading().result() instanceof StackResult.Parsed parsed)) {
            throw new HttpFailure(
                    409, "Nothing was deployed: a stored file or variable has changed since the" + " preview.");
        }
        try {
            var request = request(form, edited, parsed);
            var accepted = form.accepted(() -> apply(request.clone().setDryRun(true)), edited.hiddenInMessages());
            apply(request.addAllAccepted(accepted).setPlanId(previewed.substring(fingerprint.length())));
        } catch (ControlFailure refusal) {
            throw new ControlFailure(refusal.code(), edited.hiddenInMessages().apply(refusal.text()));
        }
        return form.text("stack") + " is being deployed.";
    }

    private EditedStack edited(Form form, StoredStack stored) {
        return new EditedStack(form, stored, calls.decryption(form.text("stack").strip()));
    }

    private StoredStack stored(Form form) {
        return calls.storedStack(form.text("stack").strip());
    }

    static String fingerprint(Form form) {
        return form.without(name -> name.equals("previewed")).fingerprint();
    }

    private ApplyStackResponse apply(ApplyStackRequest.Builder request) {
        return calls.call(ControlCalls.applyStack(), request.build());
    }

    private static ApplyStackRequest.Builder request(Form form, EditedStack edited, StackResult.Parsed parsed) {
        return ApplyStackRequest.newBuilder()
                .setStack(parsed.specs())
                .setPrune(form.has("prune"))
                .setShowsConsequences(true)
                .setFromEditor(true)
                .setResolveImage(ResolveImage.CHANGED)
                .setVariables(StackVariables.newBuilder().addAllNames(parsed.set()))
                .setInputs(edited.toKeep())
                .addAllFiles(StackTexts.kept(edited.sources()));
    }
}
