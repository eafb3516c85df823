package dev.muster.net.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.LocalAttachments;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.net.ClusterTables;
import dev.muster.net.dns.ResolvConf;
import dev.muster.net.plan.Ipv4;
import dev.muster.net.plan.Leftovers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SandboxRecordTest {
    private static final SandboxSpec SPEC = new SandboxSpec(
            "task1",
            "héllo world",
            List.of(NetworkAttachment.newBuilder()
                    .setNetworkId("net1")
                    .setAddress("10.0.1.5/24")
                    .addAliases("a b")
                    .addAliases("100%")
                    .build()),
            List.of(ClusterTables.port(PortProtocol.PROTOCOL_UDP, 0, 53).toBuilder()
                    .setName("dns port")
                    .setPublishMode(PublishMode.PUBLISH_HOST)
                    .build()),
            List.of("192.0.2.1", "2001:db8::1"),
            List.of(),
            List.of("timeout:1"),
            true);

    @Test
    void everyRecordIsReadAsItWasWritten(@TempDir Path runDir) {
        var ports = List.of(
                SPEC.hostPorts().getFirst().toBuilder().setPublishedPort(40000).build());
        var full = new SandboxRecord(
                SPEC.with(LocalAttachments.newBuilder().addNames("web").build()),
                Optional.of(Ipv4.parse("172.18.0.2")),
                ports,
                40001,
                40002,
                true);

        var bare = new SandboxRecord(
                new SandboxSpec("t", "", List.of(), List.of(), List.of(), List.of(), List.of(), false),
                Optional.empty(),
                List.of(),
                1,
                2,
                false);
        var records = new SandboxRecords(runDir);
        assertThat(records.load()).isEmpty();
        records.put(full);
        records.put(bare);
        assertThat(records.load()).isEqualTo(Map.of("task1", full, "t", bare));
    }

    @Test
    void deletesRecordsThatItCannotRead(@TempDir Path runDir) throws IOException {
        var directory = Files.createDirectories(SandboxRecords.directory(runDir));
        Files.writeString(directory.resolve("empty"), "");
        Files.writeString(directory.resolve("damaged"), "something else");
        assertThat(new SandboxRecords(runDir).load()).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    private static SandboxSpec in(String... networks) {
        var attachments = Stream.of(networks)
                .map(id -> NetworkAttachment.newBuilder()
                        .setNetworkId(id)
                        .setAddress("10.0.1.5/24")
                        .build())
                .toList();
        return new SandboxSpec("t", "h", attachments, List.of(), List.of(), List.of(), List.of(), true);
    }

    @Test
    void anInterfaceKeepsItsNameWhenNetworksComeAndGo() {
        var egress = Optional.of(Ipv4.parse("172.18.0.2"));
        var two = new SandboxRecord(in(), egress, List.of(), 1, 2, true).relinked(in("a", "b"), egress);
        assertThat(two.links()).containsExactly("egress", "a", "b");
        var one = SandboxRecord.of(two.relinked(in("b"), egress).stored());
        assertThat(one.relinked(in("b", "c"), egress).links()).containsExactly("egress", "c", "b");
    }

    @Test
    void fillsTheContainersFiles() {
        var record = new SandboxRecord(SPEC, Optional.empty(), List.of(), 1, 2, false);
        var host = new ResolvConf(List.of(), List.of("corp.example"), List.of("rotate"));
        var sandbox = SandboxDescription.sandbox(
                record, Path.of("/run/x"), host, Ipv4.parse("172.18.0.1"), _ -> Optional.empty());
        assertThat(sandbox.resolvConf())
                .containsExactly(
                        "nameserver 127.0.0.11", "search corp.example", "options timeout:1 attempts:5 ndots:0");
        assertThat(sandbox.hostAddress()).isEqualTo("172.18.0.1");
        assertThat(sandbox.hosts()).contains("127.0.0.1\tlocalhost", "10.0.1.5\théllo world");
    }

    @Test
    void aPortIsLeftOverWhenItIsStillThereAtTheSecondLook() {
        var leftovers = new Leftovers();
        var one = Ipv4.parse("10.0.1.1");
        var other = Ipv4.parse("10.0.1.2");
        assertThat(leftovers.any()).isTrue();
        assertThat(leftovers.due(Set.of(one))).isEmpty();
        assertThat(leftovers.due(Set.of(one, other))).containsExactly(one);
        assertThat(leftovers.due(Set.of())).isEmpty();
        assertThat(leftovers.any()).isFalse();
        leftovers.expect();
        assertThat(leftovers.any()).isTrue();
    }

    @Test
    void idsAreSafeNamesOfFiles() {
        for (var id : List.of("", "../x", "a/b", ".hidden", "a b")) {
            assertThatThrownBy(
                            () -> new SandboxSpec(id, "", List.of(), List.of(), List.of(), List.of(), List.of(), false))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
