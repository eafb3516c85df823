package dev.muster.manager.control.stack;

import com.google.protobuf.ByteString;
import dev.muster.api.Config;
import dev.muster.api.NamedFile;
import dev.muster.api.Secret;
import dev.muster.api.Stack;
import dev.muster.manager.consequence.OriginalFiles;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.state.ClusterState;
import java.util.Optional;

/**
 * What the cluster keeps for the next deploy of a stack, in one state. It has values of variables and contents of
 * secrets: these may go into a deploy, and into no answer. Pure.
 */
public final class StoredStack {
    private final ClusterState state;
    private final String name;

    StoredStack(ClusterState state, String name) {
        this.state = state;
        this.name = name;
    }

    /** The record of the last deploy; one without fields if there is none. */
    public Stack lastDeploy() {
        return state.stacks().getOrDefault(name, Stack.getDefaultInstance());
    }

    /** Whether the stored files are the stack's only ones, because no user's directory or repository has them. */
    public boolean hasOriginals() {
        return OriginalFiles.areStored(state, name);
    }

    /**
     * The present content of a file. A file is given only for the use that it had, so a secret cannot become a config.
     *
     * @param object the secret or config that is to get the content. If the paths of the last deploy are not known, it
     *     keeps its own
     */
    public Optional<ByteString> file(NamedFile.Use use, String object, String path) {
        if (!lastDeploy().hasInputs()) {
            return content(use, object);
        }
        var named = lastDeploy().getInputs().getFilesList().stream()
                .filter(file -> file.getUse() == use && file.getPath().equals(path))
                .toList();
        // Two objects from one file may have been replaced one by one.
        return named.stream()
                .filter(file -> file.getObject().equals(object))
                .findFirst()
                .or(() -> named.stream().findFirst())
                .flatMap(file ->
                        use == NamedFile.Use.OTHER ? Optional.of(file.getContent()) : content(use, file.getObject()));
    }

    /** Only of the stack's own objects, so that a stack file cannot copy another's secret by naming it. */
    private Optional<ByteString> content(NamedFile.Use use, String object) {
        return switch (use) {
            case SECRET ->
                state.secretNamed(object)
                        .map(Secret::getSpec)
                        .filter(spec -> StackCheck.in(name, spec.getAnnotations()) && !spec.hasDriver())
                        .map(spec -> spec.getData());
            case CONFIG ->
                state.configNamed(object)
                        .map(Config::getSpec)
                        .filter(spec -> StackCheck.in(name, spec.getAnnotations()))
                        .map(spec -> spec.getData());
            case OTHER, UNRECOGNIZED -> Optional.empty();
        };
    }

    /** Changes whenever a kept variable or file does: a secret or config with a new content has a new id. */
    public String version() {
        var text = new StringBuilder().append(lastDeploy().getMeta().getVersion());
        for (var file : lastDeploy().getInputs().getFilesList()) {
            state.secretNamed(file.getObject()).map(Secret::getId).ifPresent(text::append);
            state.configNamed(file.getObject()).map(Config::getId).ifPresent(text::append);
        }
        return text.toString();
    }
}
