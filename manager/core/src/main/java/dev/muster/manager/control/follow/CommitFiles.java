package dev.muster.manager.control.follow;

import dev.muster.api.ApplyStackRequest;
import dev.muster.api.ApplyStackRequest.ResolveImage;
import dev.muster.api.GitSource;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackVariables;
import dev.muster.manager.control.git.Checkout;
import dev.muster.manager.control.git.GitServers.Commit;
import dev.muster.stack.Decryption;
import dev.muster.stack.StackFiles;
import dev.muster.stack.StackResult;
import dev.muster.stack.StackTexts;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.SourceText;
import dev.muster.stack.load.LoadContext;
import dev.muster.stack.load.StackLoader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Makes a deploy of the stack files in a commit, as {@code stack deploy} does of those in a directory. */
final class CommitFiles {
    private static final int MAX_BYTES = 5 << 20;

    private CommitFiles() {}

    /**
     * @param request empty if the files have problems
     * @param hidden removes decrypted values from a message
     */
    record Read(
            String commit,
            Optional<ApplyStackRequest> request,
            List<String> problems,
            List<String> warnings,
            UnaryOperator<String> hidden) {}

    static Read read(String stack, GitSource source, Commit checkout, Decryption decryption) {
        var sources = new ArrayList<StackLoader.Source>();
        var problems = new Problems();
        for (var name : source.getFilesList()) {
            try {
                var bytes = checkout.read(Checkout.ROOT.resolve(name).toString(), MAX_BYTES);
                if (bytes.length > MAX_BYTES) {
                    return invalid(checkout, List.of(name + " is larger than " + MAX_BYTES + " bytes"));
                }
                SourceText.decode(name, bytes, problems)
                        .ifPresent(text -> sources.add(new StackLoader.Source(name, text)));
            } catch (IOException e) {
                return invalid(checkout, List.of(LoadContext.reason(name, e)));
            }
        }
        if (!problems.none()) {
            return invalid(checkout, problems.all());
        }
        var directory = Checkout.ROOT.resolve(source.getFiles(0), "..").normalize();
        var reading = new StackFiles(sources, directory.toString(), source.getVariablesMap(), checkout)
                .read(stack, decryption);
        if (reading.result() instanceof StackResult.Invalid invalid) {
            return invalid(checkout, invalid.problems());
        }
        var parsed = (StackResult.Parsed) reading.result();
        var mounts = parsed.specs().getServicesList().stream()
                .flatMap(CommitFiles::relativeMounts)
                .map(reading.hidden())
                .toList();
        if (!mounts.isEmpty()) {
            return invalid(checkout, mounts);
        }
        var request = ApplyStackRequest.newBuilder()
                .setStack(parsed.specs())
                .setPrune(source.getPrune())
                .setResolveImage(source.getNoResolveImage() ? ResolveImage.NEVER : ResolveImage.ALWAYS)
                .setVariables(StackVariables.newBuilder().addAllNames(parsed.set()))
                .addAllFiles(StackTexts.kept(sources))
                .setInputs(reading.inputs());
        return new Read(
                checkout.commit(),
                Optional.of(request.build()),
                List.of(),
                relative(parsed.warnings()),
                reading.hidden());
    }

    private static Stream<String> relativeMounts(ServiceSpec spec) {
        return spec.getTask().getContainer().getMountsList().stream()
                .filter(mount -> (mount.getSource() + "/").startsWith(Checkout.ROOT + "/"))
                .map(mount -> "service " + spec.getAnnotations().getName() + " mounts a path of the repository at "
                        + mount.getTarget() + ", but nodes have no checkout: use a config, or an absolute path");
    }

    private static Read invalid(Commit checkout, List<?> problems) {
        return new Read(checkout.commit(), Optional.empty(), relative(problems), List.of(), UnaryOperator.identity());
    }

    private static List<String> relative(List<?> messages) {
        return messages.stream()
                .map(message -> message.toString().replace(Checkout.ROOT + "/", ""))
                .toList();
    }
}
