package dev.muster.manager.control.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A branch in which each file is a stack whose image names the commit.
 *
 * @param answers waits as a request does, and says whether it has succeeded
 */
public record FakeRepositories(BooleanSupplier answers, Supplier<String> commit) implements GitServers {
    @Override
    public String head(Remote remote) {
        if (!answers.getAsBoolean()) {
            throw new GitFailure("the server does not answer");
        }
        return commit.get();
    }

    @Override
    public <T> T read(Remote remote, Function<Commit, T> reader) {
        return reader.apply(new StackCommit(head(remote)));
    }

    private record StackCommit(String commit) implements Commit {
        @Override
        public byte[] read(String path, int max) {
            return ("services: {web: {image: 'web:c" + commit + "', deploy: {replicas: 0}}}").getBytes(UTF_8);
        }
    }
}
