package dev.muster.cli.share;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.call.ImageCalls;
import dev.muster.cli.FakeDaemon;
import dev.muster.cli.Run;
import dev.muster.cli.console.Console;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SharedListTest {

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start().on(ImageCalls.listSharedImages(), """
        managers: 3
        entries { image { id: 'sha256:bbbbbbbbbbbbbb' holders: 'a' } kept_for: 'web' }
        entries { image { id: 'sha256:cccccccccccccc' } names { id: 'r.com/db:2' } }
        entries {
          image {
            id: 'sha256:aaaaaaaaaaaaaa' holders: ['a', 'b'] platforms { os: 'linux' architecture: 'amd64' }
            blobs { size: 1000 } blobs { size: 500 }
          }
          names { id: 'docker.io/library/app:1' shared_at { seconds: 1772359200 } shared_by: 'ci' }
          services: ['api', 'web'] copies: 2
        }
        """);

    @Test
    void showsNamesThenImagesThatAreKeptForRollbacks() {
        Run run = daemon.run("image ls --shared");

        assertThat(run.out().lines().map(line -> line.strip().replaceAll("  +", "|")))
                .containsExactly(
                        "NAME|DIGEST|PLATFORMS|SIZE|SHARED|COPIES|USED BY",
                        "app:1|aaaaaaaaaaaa|linux/amd64|1.5kB|2 hours ago|2/3|api, web",
                        "r.com/db:2|cccccccccccc|0B|0/3 (lost)",
                        "<none>|bbbbbbbbbbbb|0B|0/3 (unavailable)|web (rollback)");
        assertThat(run.err()).contains("Share or build them again");
    }

    @Test
    void filtersAndFormats() {
        assertThat(daemon.run("images --shared -q").out()).isEqualTo("app:1\nr.com/db:2\n");
        assertThat(daemon.run("images --shared -q r.com/*").out()).isEqualTo("r.com/db:2\n");
        assertThat(daemon.run("images --shared --format {{.SharedBy}} app")).isEqualTo(new Run(0, "ci\n", ""));
        assertThat(daemon.run("images --shared -f dangling=true --no-trunc --format {{.ID}}")
                        .out())
                .isEqualTo("sha256:bbbbbbbbbbbbbb\n");
        assertThat(daemon.run("images --shared -f label=a").err()).startsWith("invalid filter 'label=a'");
    }

    @Test
    void completesSharedNamesAndSources() {
        assertThat(complete("unshare", "app:1", "")).isEqualTo("r.com/db:2\n");
        assertThat(complete("share", "--from", "p")).isEqualTo("podman\n");
    }

    private String complete(String command, String before, String current) {
        return Run.of(
                        List.of("__complete", "image", command, before, current),
                        "",
                        Map.of("MUSTER_HOST", daemon.host()),
                        daemon.directory(),
                        Console.Terminal.NONE)
                .out();
    }

    @Test
    void unsharingNamesTheServicesThatKeepTheImage() {
        daemon.on(ImageCalls.unshareImage(), "services: 'web'");

        assertThat(daemon.run("image unshare app"))
                .isEqualTo(new Run(
                        0,
                        "Unshared: app:latest\n",
                        "The image is kept for web. From now on, stacks and commands that use app:latest pull"
                                + " it from its registry.\n"));
        assertThat(daemon.sent(ImageCalls.unshareImage()).getName()).isEqualTo("app:latest");
    }

    @Test
    void prunesAfterAQuestion() {
        daemon.on(ImageCalls.pruneSharedImages(), "digests: 'sha256:d' bytes: 2000 busy: 1");
        assertThat(daemon.run("image prune --shared", "n\n").status()).isEqualTo(1);
        assertThat(daemon.run("image prune --shared -af").err()).contains("cannot be combined");
        assertThat(daemon.requests()).isEmpty();

        Run run = daemon.run("image prune --shared", "y\n");

        assertThat(run.out()).endsWith("Deleted: sha256:d\n\nTotal reclaimed space: 2kB\n");
        assertThat(run.err()).contains("Kept 1");
    }
}
