package dev.muster.manager.dashboard.view.deploy;

import dev.muster.api.DeployRecord;
import dev.muster.api.Stack;
import dev.muster.api.StackFile;
import dev.muster.manager.dashboard.view.PageModel;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Stacks;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.query.StackDeploys;
import java.util.List;
import java.util.Optional;

/**
 * The deploy page: the files of the last deploy, for editing. Pure.
 *
 * @param files at least one; the first one is empty if nothing is known
 * @param version of the last deploy; 0 if there is none
 * @param note says when the files were deployed or changed; empty if they are new
 * @param missing why a file has no text; empty if all have
 * @param undone the warning that a commit undoes changes; empty if the stack follows no repository
 * @param failure says that the deploy of these files has failed or was rolled back; else empty
 */
public record DeployView(
        Summary summary,
        String stack,
        List<StackFile> files,
        long version,
        String note,
        String missing,
        String undone,
        String failure,
        List<UnsavedChange> unsaved)
        implements PageView {

    /**
     * The files of the last deploy, or an empty one.
     *
     * @param reads whether the reader may see values of environment variables
     */
    public static DeployView of(PageModel model, String name, boolean reads) {
        Optional<Stack> record = Optional.ofNullable(model.state().stacks().get(name))
                .filter(stack -> reads && stack.getFilesCount() > 0);
        List<StackFile> files = record.map(Stack::getFilesList).orElse(List.of());
        String missing = files.stream()
                .filter(file -> !file.getLeftOut().isEmpty())
                .findFirst()
                .map(file -> file.getName() + " is not stored here, because " + file.getLeftOut()
                        + ". Paste or choose it" + " again.")
                .orElse("");
        return new DeployView(
                new Summary(
                        Mark.NEUTRAL,
                        name.isEmpty() ? "What do you want to deploy?" : "What do you want to change in " + name + "?",
                        "You see a preview before anything changes.",
                        "deploy"),
                name,
                files.isEmpty()
                        ? List.of(StackFile.newBuilder().setName("stack.yml").build())
                        : files,
                record.map(stack -> stack.getMeta().getVersion()).orElse(0L),
                record.map(stack -> note(model, stack)).orElse(""),
                missing,
                Stacks.undone(model.state(), name),
                record.flatMap(_ ->
                                StackDeploys.of(model.state(), name).stream().findFirst())
                        .map(DeployView::failure)
                        .orElse(""),
                UnsavedChange.of(model.state(), name));
    }

    private static String note(PageModel model, Stack stack) {
        String actor = stack.getActor().getName();
        return (stack.getEditedCount() > 0 ? "as changed at " : "as deployed at ")
                + model.age(stack.getMeta().getUpdatedAt()).clock()
                + (actor.isEmpty() ? "" : " by " + actor);
    }

    /** The detail names the service, and says what has happened to it. */
    private static String failure(DeployRecord deploy) {
        return switch (deploy.getResult()) {
            case FAILED, ROLLED_BACK ->
                "The last deploy of this file (#" + deploy.getNumber() + ") did not succeed"
                        + (deploy.getDetail().isEmpty() ? "" : ": ")
                        + deploy.getDetail().replaceFirst("[.]$", "") + ".";
            case SUCCEEDED, IN_PROGRESS, REPLACED, UNRECOGNIZED -> "";
        };
    }
}
