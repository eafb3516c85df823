package dev.muster.manager.dashboard;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.ApplyStackResponse;
import dev.muster.api.ControlCalls;
import dev.muster.api.StackAction;
import dev.muster.api.StackVariables;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.dashboard.view.PlanView;
import dev.muster.manager.gate.Calls;
import dev.muster.stack.StackFiles;
import dev.muster.stack.StackResult;
import dev.muster.stack.StackTexts;
import dev.muster.stack.load.StackLoader;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Deploys a typed or pasted stack file, after a preview of its changes. It reads no files of this host: a stack file
 * that refers to other files needs {@code muster stack deploy}, which runs where the files are. Any thread.
 */
record Deployment(Calls calls) {
    private static final String FILE = "file";
    private static final String VARIABLE = "variable.";
    private static final String UNSET = "unset.";

    /** Every reading of stack files looks for it. */
    private static final String PROFILES = "COMPOSE_PROFILES";

    private static final int MAX_FILES = 20;

    /** The changes that a deployment would make, or the errors in the file. */
    PlanView preview(Form form) {
        return switch (parse(form)) {
            case StackResult.Parsed parsed -> {
                try {
                    var plan = apply(request(form, parsed).setDryRun(true));
                    var lost = lost(form, parsed, plan);
                    boolean ready = lost.stream().allMatch(PlanView.Lost::accepted);
                    yield PlanView.of(plan, parsed.warnings(), lost, ready ? fingerprint(form) + plan.getPlanId() : "");
                } catch (ControlFailure refusal) {
                    yield PlanView.refused(List.of(refusal.text()));
                }
            }
            case StackResult.Invalid invalid -> PlanView.wrong(invalid.problems());
            case StackResult.Rendered _ -> throw new IllegalStateException("specs were asked for");
        };
    }

    /**
     * The variables that have no value now, but had one. Values are not kept, so the user must enter each again or accept
     * its loss. If it is not known which had one, any may have, as far as the deploy updates something.
     */
    private List<PlanView.Lost> lost(Form form, StackResult.Parsed parsed, ApplyStackResponse plan) {
        Optional<List<String>> known = calls.stackVariables(parsed.specs().getNamespace());
        boolean updates =
                plan.getActionsList().stream().anyMatch(action -> action.getAction() == StackAction.Action.UPDATE);
        return parsed.unset().stream()
                .filter(name -> known.map(names -> names.contains(name)).orElse(updates && !name.equals(PROFILES)))
                .map(name -> new PlanView.Lost(name, known.isPresent(), form.has(UNSET + name)))
                .toList();
    }

    /** Does exactly what was previewed. Refuses if the form or the stack has changed since. */
    String deploy(Form form) {
        String fingerprint = fingerprint(form);
        String previewed = form.text("previewed");
        if (!previewed.startsWith(fingerprint) || previewed.equals(fingerprint)) {
            throw new HttpFailure(409, "The file has changed since you looked at what it does. Look again first.");
        }
        if (!(parse(form) instanceof StackResult.Parsed parsed)) {
            throw new HttpFailure(400, "The file has mistakes. Look at what it does first.");
        }
        apply(request(form, parsed).setPlanId(previewed.substring(fingerprint.length())));
        return form.text("stack") + " is being deployed.";
    }

    /** Without the fields of the preview itself, which come and go with it. */
    private static String fingerprint(Form form) {
        return form.without(name -> name.equals("previewed") || name.startsWith(UNSET))
                .fingerprint();
    }

    private ApplyStackResponse apply(ApplyStackRequest.Builder request) {
        return calls.call(ControlCalls.applyStack(), request.build());
    }

    private static ApplyStackRequest.Builder request(Form form, StackResult.Parsed parsed) {
        return ApplyStackRequest.newBuilder()
                .setStack(parsed.specs())
                .setPrune(form.has("prune"))
                .setResolveImage(ResolveImage.CHANGED)
                .setVariables(StackVariables.newBuilder().addAllNames(parsed.set()))
                .addAllFiles(StackTexts.kept(sources(form)));
    }

    private static StackResult parse(Form form) {
        String stack = form.text("stack").strip();
        if (stack.isEmpty()) {
            throw new HttpFailure(400, "The stack needs a name.");
        }
        return new StackFiles(sources(form), "/", variables(form), (path, _) -> {
                    throw new FileSystemException(
                            path, null, "the dashboard reads no files: use muster stack deploy where the file is");
                })
                .specs(stack);
    }

    /**
     * {@code file} with its name in {@code name}, then {@code file2} and {@code name2}, and so on: later ones override
     * earlier ones.
     */
    private static List<StackLoader.Source> sources(Form form) {
        List<StackLoader.Source> sources = new ArrayList<>();
        for (int i = 1; i <= MAX_FILES && (i == 1 || form.has(FILE + i)); i++) {
            String number = i == 1 ? "" : Integer.toString(i);
            String name = form.has("name" + number) ? form.text("name" + number) : "stack" + number + ".yml";
            sources.add(new StackLoader.Source(name, form.text(FILE + number)));
        }
        return sources;
    }

    /** Variables that have their own form fields. An empty field sets nothing, so the file's default applies. */
    private static Map<String, String> variables(Form form) {
        Map<String, String> variables =
                Form.variables(form.has("variables") ? form.text("variables") : "", "Variables");
        form.fields().forEach((field, value) -> {
            if (field.startsWith(VARIABLE) && !value.isEmpty()) {
                variables.put(field.substring(VARIABLE.length()), value);
            }
        });
        return variables;
    }
}
