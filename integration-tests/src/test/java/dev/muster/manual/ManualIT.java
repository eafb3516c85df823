package dev.muster.manual;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.muster.cluster.BackupServer;
import dev.muster.cluster.CondaPackage;
import dev.muster.cluster.OnCluster;
import dev.muster.cluster.SshServer;
import dev.muster.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs the examples of each page of the manual in order. {@link Example} says how a page skips a block. Every stack must
 * run, and every command must exit with 0, unless its comment begins with "exits with 1" or ends with "until Ctrl-C".
 * {@code MUSTER_PAGES='jobs|routes'} runs only these pages.
 */
@OnCluster(managers = 1, workers = 2, daemons = "--docker-addr 0.0.0.0:2376 --generic-resource seat=key-a,key-b")
@Tag("group.guide")
class ManualIT {

    /** The pages that need a program from conda-forge. */
    private static final Map<String, String> PROGRAMS = Map.of(
            "backups",
            "rclone",
            "host-networks",
            "docker-compose",
            "signatures",
            "cosign",
            "encrypted-files",
            "go-sops");

    private final TestCluster cluster;
    private final SshServer ssh;
    private final BackupServer backups;
    private final String acmeOptions;
    private int ran;
    private int skipped;
    private int text;

    ManualIT(TestCluster cluster) {
        this.cluster = cluster;
        this.ssh = SshServer.start(cluster, 1, cluster.dir().resolve("ssh"));
        this.acmeOptions = cluster.startAcme();
        this.backups = new BackupServer(cluster);
        backups.start();
    }

    @AfterAll
    void stopServers() {
        backups.close();
        ssh.close();
        System.out.printf(
                "Blocks of the manual: %d ran, %d skipped, %d without commands or a stack file%n", ran, skipped, text);
    }

    @TestFactory
    Stream<DynamicTest> theExamplesOfEveryPageWork() {
        return Manual.pages().stream()
                .filter(page -> name(page).matches(System.getenv().getOrDefault("MUSTER_PAGES", ".*")))
                .flatMap(page -> {
                    var examples = Example.of(withOwnServers(Manual.read(page)));
                    var runnable = examples.stream()
                            .filter(example -> isRunnable(name(page), example))
                            .toList();
                    return runnable.isEmpty()
                            ? Stream.empty()
                            : Stream.of(dynamicTest(name(page), () -> follow(name(page), runnable)));
                });
    }

    /** Counts the blocks that do not run. */
    private boolean isRunnable(String page, Example example) {
        switch (example) {
            case Example.Skipped(var reason) -> {
                System.out.println("skipped a block of " + page + ": " + reason);
                skipped++;
            }
            case Example.Text _ -> text++;
            case Example.Commands _, Example.StackFile _ -> {
                return true;
            }
        }
        return false;
    }

    private void follow(String page, List<Example> examples) throws IOException {
        if (PROGRAMS.containsKey(page)) {
            CondaPackage.file(PROGRAMS.get(page), "bin");
        }
        try (var terminal = new Terminal(cluster, page)) {
            terminal.setUp();
            for (var example : examples) {
                if (example instanceof Example.Commands(var lines)) {
                    terminal.type(lines);
                } else if (example instanceof Example.StackFile(var name, var content)) {
                    terminal.save(name.orElse("example.yml"), content);
                    if (name.isEmpty()) {
                        terminal.type(List.of("deploy example.yml"));
                    }
                }
                ran++;
            }
        }
    }

    /** Replaces the servers and the date that stand for the reader's own with those of the test. */
    private String withOwnServers(String page) {
        return page.replace("https://s3.example.com", "http://" + cluster.variable("MUSTER_OUTSIDE_ADDRESS") + ":8333")
                .replaceAll("registry\\.example\\.com|ghcr\\.io", "myregistry.com")
                .replaceAll("--username \\w+", "--username " + cluster.variable("MUSTER_REGISTRY_USER"))
                .replace("example.com", "routes.test")
                .replace("--acme-email", acmeOptions + " --acme-email")
                .replace("/run/muster/docker.sock", cluster.variable("MUSTER_NODE_1_DOCKER_SOCKET"))
                .replaceAll("--at \\S+Z", "--at 2100-01-01T00:00:00Z");
    }

    private static String name(Path page) {
        return page.getFileName().toString().replace(".md", "");
    }
}
