package dev.muster.net.repair;

import dev.muster.api.NodeProblem;
import dev.muster.net.lb.NftablesException;
import dev.muster.net.link.KernelException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Translates the errors of the kernel and its libraries into the overlay's errors. */
public final class KernelErrors {
    private static final System.Logger LOG = System.getLogger(KernelErrors.class.getName());

    private KernelErrors() {}

    /** Runs one of several steps, and adds its failure to the problems. */
    public static void attempt(List<NodeProblem> problems, Part part, Runnable step) {
        try {
            step.run();
        } catch (KernelException | NftablesException | OverlayException | UncheckedIOException e) {
            problems.add(part.failed(String.valueOf(e.getMessage())));
        }
    }

    /** Runs a step that is not retried, and logs its failure. */
    public static void tolerate(String what, Runnable step) {
        var problems = new ArrayList<NodeProblem>();
        attempt(problems, Part.of(what), step);
        problems.forEach(problem -> LOG.log(System.Logger.Level.WARNING, problem.getMessage()));
    }

    /** Throws {@link OverlayException} in place of the body's exception. */
    public static <T> T translated(Supplier<T> body) {
        try {
            return body.get();
        } catch (KernelException e) {
            throw e.temporary()
                    ? OverlayException.temporary(String.valueOf(e.getMessage()), e)
                    : OverlayException.fatal(String.valueOf(e.getMessage()), e);
        } catch (NftablesException | UncheckedIOException e) {
            throw OverlayException.temporary(String.valueOf(e.getMessage()), e);
        }
    }
}
