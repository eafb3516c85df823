package dev.muster.manager.control.git;

import dev.muster.stack.load.FileReader;
import java.util.function.Function;

/** What the leader asks git servers. A boundary. Methods block and throw {@link GitFailure}. */
public interface GitServers {
    /** The files of a commit, below {@link Checkout#ROOT}. */
    interface Commit extends FileReader {
        String commit();
    }

    /** The commit of the branch or tag. Fetches nothing. */
    String head(Remote remote);

    /** Fetches the commit of the branch or tag, without history or submodules. It is removed when the reader returns. */
    <T> T read(Remote remote, Function<Commit, T> reader);
}
