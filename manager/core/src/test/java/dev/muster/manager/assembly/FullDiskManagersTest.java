package dev.muster.manager.assembly;

import static dev.muster.manager.assembly.TestNodes.await;
import static dev.muster.manager.assembly.TestNodes.configs;
import static dev.muster.manager.assembly.TestNodes.createConfig;
import static dev.muster.manager.assembly.TestNodes.leads;
import static dev.muster.manager.assembly.TestNodes.reachable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.muster.api.FeatureLevel;
import dev.muster.manager.ManagerFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whole managers of one cluster, of which one has a small disk of its own. */
@Timeout(180)
@Tag("kernel")
@Tag("group.storage")
class FullDiskManagersTest {
    @TempDir
    private Path directory;

    @AutoClose
    private TestNodes managers;

    @BeforeEach
    void none() {
        managers = new TestNodes(directory);
    }

    @Test
    void aLeaderWithoutRoomLetsAnotherLeadAndOneThatIsFullToTheLastByteComesBack() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can mount a file system of 160 MB");
        var disk = Files.createDirectory(directory.resolve("small"));
        run("mount", "-t", "tmpfs", "-o", "size=160m,mode=700", "muster-test", disk.toString());
        try {
            var failures = new CopyOnWriteArrayList<Throwable>();
            managers.onFailure(failures::add);
            var first = managers.found("small/m1", FeatureLevel.CURRENT);
            var second = managers.join("m2", first);
            var third = managers.join("m3", first);
            await("all are reachable", () -> managers.running().stream().allMatch(one -> reachable(second, one.id())));
            createConfig(first, "before");

            fill(disk.resolve("most"), disk.toFile().getUsableSpace() - 60_000_000);
            await("another leads", () -> leads(second) || leads(third));
            for (var through : managers.running()) {
                createConfig(through, "through-" + managers.running().indexOf(through));
            }
            assertThat(leads(first)).isFalse();
            assertThat(failures).isEmpty();

            fill(disk.resolve("rest"), Long.MAX_VALUE);
            for (int i = 0; failures.isEmpty(); i++) {
                createConfig(second, "full-" + i, ByteString.copyFrom(new byte[400_000]));
            }
            assertThat(failures.getFirst())
                    .isInstanceOfSatisfying(
                            ManagerFailure.class,
                            failure -> assertThat(failure.temporary()).isTrue())
                    .hasMessageContaining("the disk of this manager is full");
            managers.stop(first);
            assertThatThrownBy(() -> managers.restart(first, first.config(), failures::add))
                    .isInstanceOfSatisfying(
                            ManagerFailure.class,
                            failure -> assertThat(failure.temporary()).isTrue());
            createConfig(third, "without");

            Files.delete(disk.resolve("rest"));
            var again = managers.restart(first, first.config(), TestNodes::fail);
            await("it counts again", () -> reachable(second, first.id()));
            assertThat(configs(again)).isEqualTo(configs(second)).contains("before", "without");
            managers.stop(again);
        } finally {
            run("umount", "-l", disk.toString());
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).inheritIO().start();
        assertThat(process.waitFor()).as(String.join(" ", command)).isZero();
    }

    /** Writes a file of that size, or until there is no room for more. */
    private static void fill(Path file, long bytes) throws IOException {
        try (var out = Files.newOutputStream(file)) {
            var block = new byte[4096];
            for (long left = bytes; left >= block.length; left -= block.length) {
                out.write(block);
            }
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("No space left");
        }
    }
}
