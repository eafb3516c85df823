package dev.muster.manager.dashboard;

import dev.muster.api.Names;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackFile;
import dev.muster.api.StackSpec;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.stack.StoredStack;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.form.Effect;
import dev.muster.manager.dashboard.form.FileDifference;
import dev.muster.manager.dashboard.form.StackFileEdit;
import dev.muster.manager.dashboard.view.Stacks;
import dev.muster.manager.dashboard.view.payload.LineDifference;
import dev.muster.manager.dashboard.view.service.FormPlanView;
import dev.muster.rpc.RpcFailure;
import dev.muster.rpc.UserRole;
import dev.muster.stack.StackResult;
import dev.muster.stack.StackTexts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What a form changes in the stored files of a stack that was deployed in the editor. The edited files count only if they
 * give the form's change, and nothing else. One request.
 */
final class StackFileChange {
    /** One service's part of a form. */
    record Update(ServiceSpec before, ServiceSpec after) {}

    private record Edited(StoredStack stored, int index, List<StackFile> files, List<ServiceSpec> services) {}

    private final Calls calls;
    private final List<Update> updates;
    private final UnaryOperator<String> networkNames;
    private final String stack;
    private Optional<Edited> edited = Optional.empty();
    private String obstacle = "";
    private List<String> variables = List.of();

    StackFileChange(Calls calls, List<Update> all, UnaryOperator<String> networkNames) {
        this.calls = calls;
        this.networkNames = networkNames;
        updates = all.stream()
                .filter(one -> !differences(one.before(), one.after()).isEmpty())
                .toList();
        var stacks = updates.stream()
                .map(one -> Stacks.of(one.before().getAnnotations()))
                .distinct()
                .toList();
        stack = stacks.size() == 1 ? stacks.getFirst() : "";
        if (!stack.isEmpty() && calls.caller().role().includes(UserRole.OPERATOR)) {
            var stored = calls.storedStack(stack);
            if (stored.hasOriginals()) {
                edit(stored);
            }
        }
    }

    /** Later files override earlier ones, so they are tried first. */
    private void edit(StoredStack stored) {
        var files = stored.lastDeploy().getFilesList();
        var before = read(stored, files);
        if (before.isEmpty()) {
            obstacle = "the stored file is incomplete, or a file that it names is gone";
            return;
        }
        for (int index = files.size() - 1; index >= 0 && edited.isEmpty(); index--) {
            var edit = new StackFileEdit(files.get(index).getText());
            for (var one : updates) {
                edit.change(service(before.get(), one), one.before(), one.after(), networkNames);
            }
            var changed = new ArrayList<>(files);
            changed.set(index, files.get(index).toBuilder().setText(edit.text()).build());
            var after =
                    edit.obstacle().isEmpty() ? read(stored, StackTexts.bounded(changed)) : Optional.<StackSpec>empty();
            if (after.isPresent() && isExact(before.get(), after.get())) {
                var services =
                        updates.stream().map(one -> service(after.get(), one)).toList();
                edited = Optional.of(new Edited(stored, index, changed, services));
            }
            // The variable of a later file is the one that counts.
            if (variables.isEmpty()) {
                variables = edit.variables();
                obstacle = edit.obstacle().isEmpty()
                        ? "an edit there would change more or less than this form does"
                        : edit.obstacle();
            }
        }
    }

    private Optional<StackSpec> read(StoredStack stored, List<StackFile> files) {
        return EditedStack.stored(stack, files, stored, calls.decryption(stack))
                                        .reading()
                                        .result()
                                instanceof StackResult.Parsed parsed
                        && files.stream().allMatch(file -> file.getLeftOut().isEmpty())
                ? Optional.of(parsed.specs())
                : Optional.empty();
    }

    private static ServiceSpec service(StackSpec stack, Update update) {
        return stack.getServicesList().stream()
                .filter(spec -> Names.of(spec).equals(Names.of(update.before())))
                .findFirst()
                .orElse(update.before());
    }

    /** What was changed by other means may still differ from the file, unless the form changes it again. */
    private boolean isExact(StackSpec before, StackSpec after) {
        for (var one : updates) {
            var allowed = new HashSet<>(differences(service(before, one), one.before()));
            differences(one.before(), one.after()).forEach(allowed::remove);
            if (!allowed.containsAll(differences(service(after, one), one.after()))) {
                return false;
            }
        }
        return others(before).equals(others(after));
    }

    private List<ServiceSpec> others(StackSpec stack) {
        var names = updates.stream().map(one -> Names.of(one.before())).toList();
        return stack.getServicesList().stream()
                .filter(spec -> !names.contains(Names.of(spec)))
                .toList();
    }

    private List<String> differences(ServiceSpec one, ServiceSpec other) {
        return FileDifference.of(one, other, networkNames).fields();
    }

    /** The spec to store for one of the updates. */
    ServiceSpec spec(ServiceSpec before, ServiceSpec after) {
        for (var inFile : edited.map(Edited::services).orElse(List.of())) {
            if (Names.of(inFile).equals(Names.of(after))
                    && differences(inFile, after).isEmpty()) {
                var spec = FileDifference.spelled(inFile, after);
                return before.getTask().equals(after.getTask())
                        ? spec.toBuilder().setTask(after.getTask()).build()
                        : spec;
            }
        }
        return after;
    }

    FormPlanView.File shown() {
        return edited.map(one -> new FormPlanView.File(
                        one.files().get(one.index()).getName(),
                        LineDifference.between(
                                one.stored().lastDeploy().getFiles(one.index()).getText(),
                                one.files().get(one.index()).getText()),
                        "",
                        List.of()))
                .orElseGet(() -> new FormPlanView.File("", List.of(), obstacle, variables));
    }

    /** For a dialog that has no room for the lines. */
    List<Effect> effects() {
        if (edited.isPresent()) {
            return List.of(new Effect(shown().name() + " changes too.", false));
        }
        String cause = obstacle.isEmpty() ? "" : " Its file cannot be changed from here, because " + obstacle + ".";
        return stack.isEmpty()
                ? List.of()
                : List.of(new Effect("The next deploy of " + stack + " will undo this." + cause, true));
    }

    /** Differs if the plan would show other lines. */
    String id() {
        return edited.map(one -> Hashes.of(shown().toString())).orElse("");
    }

    /** Follows the change of the services. If it fails, the stack's page has the lines that the file lacks. */
    Done save(Done done) {
        try {
            edited.ifPresent(one -> calls.saveStackFiles(one.stored(), one.files(), one.services()));
            return edited.isPresent() || obstacle.isEmpty() ? done : unsaved(done, obstacle);
        } catch (RpcFailure failure) {
            return unsaved(done, failure.text());
        }
    }

    private Done unsaved(Done done, String reason) {
        return done.withWarnings(
                List.of("the file of " + stack + " is not changed, so its next deploy undoes this: " + reason));
    }
}
