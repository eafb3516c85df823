package dev.muster.manager.control.git;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.muster.stack.load.LoadContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GitTest {
    private static final String LOGIN = "ann:t0k'en $x\\n%s:\"";
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.EPOCH);

    private final Git git = new Git(Map.of(), CLOCK);

    @TempDir
    private Path directory;

    @AutoClose
    private GitServer server;

    @BeforeEach
    void serve() throws IOException {
        server = new GitServer(directory);
    }

    private Remote remote(String... login) {
        return new Remote(server.url(), "main", Stream.of(login).findFirst());
    }

    private static String text(GitServers.Commit checkout, String path) {
        try {
            return new String(checkout.read(Checkout.ROOT.resolve(path).toString(), 5), UTF_8);
        } catch (IOException e) {
            return LoadContext.reason("", e).substring("open : ".length());
        }
    }

    @Test
    void readsFilesAndLinksInsideTheCommitOnly(@TempDir Path other) throws IOException {
        var outside = Files.writeString(other.resolve("file"), "host");
        Files.createSymbolicLink(directory.resolve("inner"), Path.of("a b"));
        Files.createSymbolicLink(directory.resolve("absolute"), outside);
        Files.createSymbolicLink(directory.resolve("up"), directory.relativize(other));
        server.commit("a b/c", "one\n", "long", "123456789");

        var expected = Map.of(
                "a b/c",
                "one\n",
                "inner/c",
                "one\n",
                "long",
                "123456",
                "a b",
                "it is a directory",
                "none",
                "no such file or directory",
                "absolute",
                "it is a link to a place outside the repository",
                "up/file",
                "it is a link to a place outside the repository",
                ".." + outside,
                "it is outside the repository",
                outside.toString(),
                "it is outside the repository");
        var found = git.read(
                remote(),
                checkout -> expected.keySet().stream()
                        .collect(Collectors.toMap(path -> path, path -> text(checkout, path))));
        assertThat(found).isEqualTo(expected);
    }

    @Test
    void refusesOtherTransportsAndWrongValues() {
        for (var url : List.of(
                directory.toString(),
                "file://" + directory,
                "ext::true",
                "-oProxyCommand=x@a:b",
                "git@-x:a",
                "ssh://-x/a",
                "--help",
                "")) {
            assertThatThrownBy(() -> new Remote(url, "", Optional.empty())).hasMessageContaining("https://HOST/PATH");
        }
        assertThatThrownBy(() -> new Remote(server.url().replace("//", "//ann:t0k@"), "", Optional.empty()))
                .hasMessageContaining("--credentials")
                .hasMessageNotContaining("t0k");
        assertThatThrownBy(() -> new Remote(server.url(), "a:b", Optional.empty()))
                .hasMessageContaining("invalid branch");
        assertThatThrownBy(() -> remote("ann\nt0k")).hasMessageContaining("one line");
    }

    @Test
    void refusesAGitThatIsTooOld() throws IOException {
        var old = Files.writeString(directory.resolve("git"), "#!/bin/sh\necho git version 2.25.1");
        assertThat(old.toFile().setExecutable(true)).isTrue();

        assertThatThrownBy(() -> new Git(Map.of("PATH", directory.toString()), CLOCK).head(remote()))
                .hasMessageContaining("git 2.25.1 is too old");
    }

    @Test
    void followsTheCommitOfATagUnlessABranchHasItsName() throws IOException {
        var tagged = server.commit("a", "1");
        server.git("tag", "light");
        server.git("tag", "main");
        server.git("-c", "user.name=a", "-c", "user.email=a@a.test", "tag", "--message=release", "v1.0");
        var newest = server.commit("a", "2");

        Map.of("light", tagged, "v1.0", tagged, "main", newest, "refs/tags/main", tagged)
                .forEach((name, commit) -> {
                    var remote = new Remote(server.url(), name, Optional.empty());
                    assertThat(List.of(git.head(remote), git.read(remote, GitServers.Commit::commit)))
                            .as(name)
                            .containsOnly(commit);
                });
    }

    @Test
    void readsARepositoryWithSha256(@TempDir Path other) throws IOException {
        try (var second = new GitServer(other, "sha256")) {
            var commit = second.commit("a", "1");

            assertThat(git.<String>read(
                            new Remote(second.url(), "", Optional.empty()),
                            checkout -> checkout.commit() + text(checkout, "a")))
                    .isEqualTo(commit + "1")
                    .hasSize(65);
        }
    }

    @Test
    void refusesFilesWhoseContentIsElsewhereOrEncrypted() throws IOException {
        server.commit(
                "large",
                "version https://git-lfs.github.com/spec/v1\noid sha256:00\nsize 3\n",
                "locked",
                "\0GITCRYPT\0abc");

        assertThatThrownBy(() -> git.read(remote(), checkout -> text(checkout, "large")))
                .hasMessageStartingWith("large is stored with Git LFS");
        assertThatThrownBy(() -> git.read(remote(), checkout -> text(checkout, "locked")))
                .hasMessageStartingWith("locked is stored with git-crypt");
    }

    @Test
    void givesTheCredentialsToTheServerAndToNoCommandLine() throws IOException {
        var commit = server.commit();
        var commands = new CopyOnWriteArrayList<String>();
        server.login = LOGIN;
        server.beforeAnswer = () -> ProcessHandle.current()
                .descendants()
                .forEach(process -> process.info().commandLine().ifPresent(commands::add));

        assertThat(git.head(remote(LOGIN + "\r\n"))).isEqualTo(commit);
        assertThat(commands).anyMatch(line -> line.contains("ls-remote")).noneMatch(line -> line.contains("t0k"));
        assertThatThrownBy(() -> git.head(remote())).hasMessageContaining("needs credentials");
        assertThatThrownBy(() -> git.head(remote("t0k")))
                .hasMessageContaining("Authentication failed")
                .hasMessageNotContaining("t0k");
    }

    @Test
    void keepsTheCredentialsFromAServerThatARedirectNames(@TempDir Path other) throws IOException {
        try (var second = new GitServer(other)) {
            second.login = LOGIN;
            server.login = LOGIN;
            server.movedTo = second.url();

            assertThatThrownBy(() -> git.head(remote(LOGIN))).isInstanceOf(GitFailure.class);
            assertThat(second.requests).isNotEmpty().noneMatch(request -> request.contains("Basic"));
        }
    }

    @Test
    void refusesACommitThatIsTooLarge() throws IOException {
        var random = new Random(1);
        for (var name : List.of("a", "b")) {
            var bytes = new byte[600_000];
            random.nextBytes(bytes);
            Files.write(directory.resolve(name), bytes);
        }
        server.commit();

        assertThatThrownBy(() ->
                        new Git(Map.of(), CLOCK, git.timeout(), 1 << 20).read(remote(), GitServers.Commit::commit))
                .hasMessageContaining("more than 1 MB");
    }

    @Test
    void endsAllOfGitWhenTheTimeIsOverOrTheThreadIsInterrupted() {
        var answers = new Semaphore(0);
        var caller = Thread.currentThread();
        try {
            server.beforeAnswer = () -> {
                caller.interrupt();
                answers.acquireUninterruptibly();
            };
            assertThatThrownBy(() -> git.head(remote())).hasMessage("git was interrupted");
            assertThat(Thread.interrupted()).isTrue();

            server.beforeAnswer = answers::acquireUninterruptibly;
            assertThatThrownBy(() -> new Git(Map.of(), CLOCK, Duration.ofMillis(300), git.maxBytes()).head(remote()))
                    .hasMessageContaining("did not finish");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> ProcessHandle.allProcesses()
                            .noneMatch(process ->
                                    process.info().commandLine().orElse("").contains(server.url())));
        } finally {
            answers.release(2);
        }
    }
}
