package dev.muster.manager.control.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.muster.host.SizeText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * The files of one commit, as if they were below {@link #ROOT}. They are read from git's objects, and git follows links
 * within the commit, so no path or link can lead to a file of the host. One thread.
 */
public final class Checkout implements GitServers.Commit {
    public static final Path ROOT = Path.of("/muster-checkout");

    private static final int MAX_FILES = 1000;
    private static final int MAX_BYTES = 16 << 20;
    private static final int MAX_HEADER_BYTES = 100;
    private static final Pattern BLOB = Pattern.compile("\\p{XDigit}+ blob (\\d+)\n");

    private final Sandbox sandbox;
    private final String commit;
    private int files;
    private long bytes;

    Checkout(Sandbox sandbox, String commit) {
        this.sandbox = sandbox;
        this.commit = commit;
    }

    @Override
    public String commit() {
        return commit;
    }

    @Override
    public byte[] read(String path, int max) throws IOException {
        if (path.chars().anyMatch(Character::isISOControl)) {
            throw new NoSuchFileException(path);
        }
        var file = Path.of(path).normalize();
        if (!file.startsWith(ROOT)) {
            throw new IOException("it is outside the repository");
        }
        files++;
        if (files > MAX_FILES || bytes > MAX_BYTES) {
            throw new GitFailure("the stack reads more than " + MAX_FILES + " files or " + SizeText.of(MAX_BYTES));
        }
        var answer = sandbox.run(
                commit + ":" + ROOT.relativize(file) + "\n",
                MAX_HEADER_BYTES + max + 1,
                "cat-file",
                "--batch",
                "--follow-symlinks");
        bytes += answer.length;
        var header = new String(answer, 0, Math.min(answer.length, MAX_HEADER_BYTES), UTF_8);
        var blob = BLOB.matcher(header);
        if (blob.lookingAt()) {
            var start = header.substring(blob.end());
            if (start.startsWith("version https://git-lfs") || start.startsWith("\0GITCRYPT\0")) {
                throw new GitFailure(
                        ROOT.relativize(file) + " is stored with " + (start.startsWith("v") ? "Git LFS" : "git-crypt")
                                + ", so the commit does not have its content: commit the file itself, or use an external secret or config");
            }
            return Arrays.copyOfRange(
                    answer, blob.end(), blob.end() + (int) Math.min(Long.parseLong(blob.group(1)), max + 1L));
        }
        if (header.startsWith("symlink ")) {
            throw new IOException("it is a link to a place outside the repository");
        }
        throw header.startsWith(" tree ", commit.length())
                ? new IOException("it is a directory")
                : new NoSuchFileException(path);
    }
}
