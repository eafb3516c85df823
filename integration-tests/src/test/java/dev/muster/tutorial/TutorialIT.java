package dev.muster.tutorial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.muster.cluster.OnCluster;
import dev.muster.cluster.Run;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows the manual's tutorial on three empty hosts. Only the addresses, the domain, the certificate authority and the
 * backup target are replaced. The target is a directory that all hosts share.
 */
@OnCluster(managers = 3, empty = true)
@Tag("group.install")
class TutorialIT {
    static final Path PAGE = TestCluster.repository().resolve("deploy/docs/tutorial.md");
    private static final Duration COMMAND = Duration.ofMinutes(6);

    @Test
    void everyCommandDoesWhatThePageShows(TestCluster cluster) throws IOException {
        Path deb = TestCluster.debianPackage();
        Files.copy(deb, cluster.file(1, "/root/" + deb.getFileName()));
        Path backups = Files.createDirectory(cluster.dir().resolve("backups"));
        Files.writeString(cluster.file(1, "/root/s3-keys.env"), "AWS_ACCESS_KEY_ID=unused\n");
        Files.writeString(cluster.file(1, "/root/slack-url.txt"), "http://web.outside.test/\n");
        String page = Files.readString(PAGE)
                .replace("s3:https://s3.example.com/muster --credentials s3_keys", backups.toString())
                .replace("example.com", "routes.test")
                .replace("--acme-email", cluster.startAcme() + " --acme-email");
        Files.writeString(cluster.file(1, "/root/.curlrc"), "cacert = " + cluster.acmeRoot() + "\n");
        for (int host = 1; host <= 3; host++) {
            page = page.replace("192.0.2.1" + host, cluster.address(host));
        }
        List<Step> steps =
                Step.of(page.replace("192.0.2.100", cluster.address(1).replaceFirst("[0-9]+$", "100")));
        assertThat(steps).isNotEmpty();

        var wrongOutputs = new ArrayList<String>();
        for (Step step : steps) {
            switch (step) {
                case Step.Save(String name, String content) ->
                    Files.writeString(cluster.file(1, "/root/" + name), content);
                case Step.Type(String command, Output output, int exit) -> {
                    String real = type(cluster, command, exit);
                    if (!output.matches(real)) {
                        wrongOutputs.add("$ " + command + "\n" + real + "but the page shows:\n" + output.printed());
                    }
                }
            }
        }
        assertThat(wrongOutputs).isEmpty();
    }

    /** Returns both output streams, as a terminal mixes them. */
    private static String type(TestCluster cluster, String command, int exit) {
        Run run = cluster.on(1, COMMAND, "bash", "-o", "pipefail", "-c", "exec >&2; " + command);
        System.out.println("$ " + command + "\n" + run.err());
        if (run.exit() != exit) {
            fail("the page shows the exit code %d, but: %s", exit, run);
        }
        return run.err();
    }
}
