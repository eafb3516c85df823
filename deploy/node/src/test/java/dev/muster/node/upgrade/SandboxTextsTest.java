package dev.muster.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.LocalAttachments;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.api.StoredSandbox;
import dev.muster.net.sandbox.SandboxRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxTextsTest {
    /** As the development build 834ba21 wrote it. */
    private static final String FIRST_BUILD = """
            muster-sandbox 1
            id task1
            hostname h%C3%A9llo+world
            attachment net1 10.0.1.5%2F24 a+b 100%25
            wanted-port  PROTOCOL_UDP 53 0 PUBLISH_HOST
            port  PROTOCOL_UDP 53 40000 PUBLISH_HOST
            dns-servers 192.0.2.1 2001%3Adb8%3A%3A1
            dns-search
            dns-options timeout%3A1
            wants-egress true
            egress 172.18.0.2
            resolver 40001 40002
            """;

    /** The development build eeb9e9d5 added the ports' host addresses, here empty, and the zones. */
    private static final String SECOND_BUILD = FIRST_BUILD.replace("PUBLISH_HOST", "PUBLISH_HOST ") + "zones\n";

    /** As 0.1.0, 0.2.0 and 0.3.0 wrote it. */
    private static final String RELEASED = """
            muster-sandbox 1
            id task1
            hostname h%C3%A9llo+world
            attachment net1 10.0.1.5%2F24 a+b 100%25
            wanted-port  PROTOCOL_UDP 53 0 PUBLISH_HOST\s
            port  PROTOCOL_UDP 53 40000 PUBLISH_HOST 192.0.2.7
            dns-servers 192.0.2.1 2001%3Adb8%3A%3A1
            dns-search
            dns-options timeout%3A1
            wants-egress true
            egress 172.18.0.2
            resolver 40001 40002
            links egress - net1
            local EgN3ZWI%3D
            zones
            """;

    private static final PortConfig PORT = PortConfig.newBuilder()
            .setProtocol(PortProtocol.PROTOCOL_UDP)
            .setTargetPort(53)
            .setPublishMode(PublishMode.PUBLISH_HOST)
            .build();

    private static final StoredSandbox SANDBOX = StoredSandbox.newBuilder()
            .setId("task1")
            .setHostname("héllo world")
            .addAttachments(NetworkAttachment.newBuilder()
                    .setNetworkId("net1")
                    .setAddress("10.0.1.5/24")
                    .addAllAliases(List.of("a b", "100%")))
            .addWantedPorts(PORT)
            .addHostPorts(PORT.toBuilder().setPublishedPort(40000))
            .addAllDnsServers(List.of("192.0.2.1", "2001:db8::1"))
            .addDnsOptions("timeout:1")
            .setWantsEgress(true)
            .setEgressAddress("172.18.0.2")
            .setDnsUdpPort(40001)
            .setDnsTcpPort(40002)
            .addAllLinks(List.of("net1", "egress"))
            .build();

    @TempDir
    private Path runDir;

    private Path texts;
    private Path records;

    @BeforeEach
    void makeDirectory() throws IOException {
        texts = Files.createDirectories(runDir.resolve("network/sandboxes"));
        records = SandboxRecords.directory(runDir.resolve("network"));
    }

    @Test
    void convertsTheTextsOfTheDevelopmentBuilds() throws IOException {
        assertThat(converted(FIRST_BUILD)).isEqualTo(SANDBOX);
        assertThat(converted(SECOND_BUILD))
                .isEqualTo(SANDBOX.toBuilder().setZones(true).build());
    }

    @Test
    void convertsTheTextOfTheReleases() throws IOException {
        assertThat(converted(RELEASED))
                .isEqualTo(SANDBOX.toBuilder()
                        .setHostPorts(
                                0, PORT.toBuilder().setPublishedPort(40000).setHostIp("192.0.2.7"))
                        .clearLinks()
                        .addAllLinks(List.of("egress", "-", "net1"))
                        .setLocal(LocalAttachments.newBuilder().addNames("web"))
                        .setZones(true)
                        .build());
    }

    @Test
    void convertsASandboxWithoutNetworks() throws IOException {
        assertThat(converted("""
                muster-sandbox 1
                id task1
                hostname\s
                dns-servers
                dns-search
                dns-options
                wants-egress false
                resolver 1 2
                links
                """))
                .isEqualTo(StoredSandbox.newBuilder()
                        .setId("task1")
                        .setDnsUdpPort(1)
                        .setDnsTcpPort(2)
                        .build());
    }

    @Test
    void continuesAfterAKillAndThenChangesNothing() throws IOException {
        // A kill can come before a text is deleted, or while its new file is written.
        Files.write(Files.createDirectories(records).resolve("task1"), SANDBOX.toByteArray());
        Files.writeString(texts.resolve("task1"), FIRST_BUILD);
        Files.writeString(records.resolve("task2.new"), "half");
        Files.writeString(texts.resolve("task2"), FIRST_BUILD.replace("task1", "task2"));

        convert();
        convert();

        assertThat(records.toFile().list()).containsExactlyInAnyOrder("task1", "task2");
        assertThat(read("task1")).isEqualTo(SANDBOX);
        assertThat(read("task2")).isEqualTo(SANDBOX.toBuilder().setId("task2").build());
    }

    @Test
    void leavesOutUnfinishedAndDamagedTexts() throws IOException {
        Files.writeString(texts.resolve("task1.new"), RELEASED);
        Files.writeString(texts.resolve("task1~"), RELEASED);
        Files.writeString(texts.resolve("short"), "muster-sandbox 1\nid short\n");
        Files.writeString(texts.resolve("damaged"), FIRST_BUILD.replace(" 40002", ""));

        assertThat(converted(FIRST_BUILD)).isEqualTo(SANDBOX);
        assertThat(records.toFile().list()).containsExactly("task1");
    }

    private StoredSandbox converted(String text) throws IOException {
        Files.writeString(Files.createDirectories(texts).resolve("task1"), text);
        convert();
        return read("task1");
    }

    private void convert() {
        NodeFiles.convert(runDir.resolve("data"), runDir);
        assertThat(texts).doesNotExist();
    }

    private StoredSandbox read(String id) throws IOException {
        return StoredSandbox.parseFrom(Files.readAllBytes(records.resolve(id)));
    }
}
