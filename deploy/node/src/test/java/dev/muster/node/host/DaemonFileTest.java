package dev.muster.node.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.muster.api.Driver;
import dev.muster.api.Ulimit;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DaemonFileTest {

    @TempDir
    Path directory;

    private DaemonOptions read(byte[] content, String... more) throws IOException {
        var file = Files.write(directory.resolve("daemon.json"), content);
        return DaemonFile.withFile(Stream.concat(Stream.of("--config-file=" + file), Stream.of(more))
                .toArray(String[]::new));
    }

    private DaemonOptions read(String content, String... more) throws IOException {
        return read(content.getBytes(StandardCharsets.UTF_8), more);
    }

    @Test
    void dockersKeysBecomeOptions() throws IOException {
        var options = read("""
            {"log-driver": "json-file", "log-opts": {"max-size": "1m", "max-file": 2}, "storage-driver": "overlay2",
             "default-ulimits": {"nofile": {"Name": "nofile", "hard": 64000, "Soft": 32000}}, "live-restore": true,
             "default-address-pools": [{"base": "172.80.0.0/16", "size": 24}], "max-concurrent-downloads": 10,
             "registry-mirrors": ["https://mirror.example.com/"], "insecure-registries": ["http://old:5000", "10.0.0.0/8"],
             "hosts": ["fd://", "tcp://0.0.0.0:2376"], "tlsverify": true, "labels": ["zone=a=b"], "log-level": "warn",
             "node-generic-resources": ["gpu=a", "gpu=b"], "proxies": {"https-proxy": "http://p:3128"},
             "metrics-addr": "0.0.0.0:9323", "dns": null, "group": "ops"}""", "--raft-port", "9");

        var defaults = options.containers.defaults();
        assertThat(defaults.log(Driver.newBuilder().putOptions("max-file", "5").build())
                        .getOptionsMap())
                .isEqualTo(Map.of("max-size", "1m", "max-file", "5"));
        assertThat(defaults.log(Driver.newBuilder().setName("none").build()).getOptionsMap())
                .isEmpty();
        assertThat(defaults.ulimits())
                .containsExactly(Ulimit.newBuilder()
                        .setName("nofile")
                        .setSoft(32000)
                        .setHard(64000)
                        .build());
        var registries = options.registries.settings();
        assertThat(registries.hubMirrors()).containsExactly("https://mirror.example.com/");
        assertThat(registries.insecure()).containsExactly("old:5000", "10.0.0.0/8");
        assertThat(registries.downloads()).isEqualTo(10);
        assertThat(registries.environment().get("HTTPS_PROXY")).isEqualTo("http://p:3128");
        assertThat(options.egressSubnet).isEqualTo("172.80.0.0/24");
        assertThat(options.socketLinks).containsExactly(Path.of("/var/run/docker.sock"));
        assertThat(options.group).isEqualTo("ops");
        assertThat(read("{\"group\": \"\"}").group).isEqualTo("root");
        assertThat(options.dockerAddress).isEqualTo("0.0.0.0:2376");
        assertThat(options.labels).isEqualTo(Map.of("zone", "a=b"));
        assertThat(options.genericResources).containsExactly("gpu=a", "gpu=b");
        assertThat(options.logLevel).isEqualTo(System.Logger.Level.WARNING);
        assertThat(options.metricsAddress).isEqualTo("0.0.0.0:9323");
        assertThat(options.raftPort).isEqualTo(9);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void itIsReadAsEditorsSaveIt(Charset encoding) throws IOException {
        assertThat(read("\uFEFF{\r\n\"labels\": [\"ort=Köln\"]\r\n}\r\n".getBytes(encoding)).labels)
                .containsEntry("ort", "Köln");
        assertThat(read("\uFEFF\r\n".getBytes(encoding)).labels).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"bip": "x"} | "default-address-pools" or --egress-subnet
        {"mtu": 1400} | com.docker.network.driver.mtu
        {"iptables": false} | can only be true
        {"labels": ["zone"]} | "labels" has the value "zone": expected NAME=VALUE
        {"log-level": "loud"} | "log-level" has the value "loud": expected debug, info
        {"max-concurrent-downloads": "many"} | "max-concurrent-downloads" has the value "many": expected a whole number
        {"hosts": ["tcp://:1", "tcp://:2"], "tlsverify": true} | "hosts" can have only one HOST:PORT
        {"dns": ["dns.google"]} | "dns" is invalid: DNS server "dns.google" is not an IP address
        {"dns-search": ["a,b"]} | "dns-search" is invalid: invalid DNS search domain "a,b"
        {/* mine */} | JSON does not allow comments
        {"mtu": NaN} | NaN is not a value
        {"debug": True} | True is not a value
        {“debug”: true} | use straight double quotes
        ```json | is Markdown
        {debug: true} | a key needs double quotes
        {"debug": true "icc": false} | a comma is missing
        {"labels": ["a=b"} | ] is missing before }
        {"debug": true | the file ends too early
        {} {} | there is text after the last }
        {"live-restore": false} | can only be true
        {"data-root": "/d"} | --data-dir
        {"hosts": ["tcp://:2375"]} | needs "tlsverify": true
        {"labels": "a=b"} | must be a list
        {"log-opts": {"size": "1"}} | unknown log opt
        {"default-ulimits": {"nofile": {"Soft": 1}}} | without "Hard"
        {"default-address-pools": [{"base": "10.0.0.0/16", "size": 8}]} | must be from 16 to 29
        {"max-concurrent-uploads": -1} | must be from 0
        {"metrics-addr": "off"} | "metrics-addr" is also on the command line, as --metrics-addr
        {"debug": true,} | invalid JSON in line 1, column 16: remove the comma
        {"debug": true, "debug": false} | "debug" appears twice
        [] | must be an object
        """)
    void aRefusalNamesItsCause(String content, String cause) {
        assertThatThrownBy(() -> read(content, "--metrics-addr=off"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("daemon.json: ")
                .hasMessageContaining(cause);
    }

    @Test
    void eachFindingHasALine() {
        assertThatThrownBy(() -> read("{\"userns-remap\": \"y\", \"labels\": [\"a\"], \"debug\": 1}"))
                .message()
                .hasLineCount(3);
    }

    @Test
    void keysThatChangeNothingAreNoMistake() throws IOException {
        var options = read("""
            {"iptables": true, "features": {"buildkit": true}, "builder": {"gc": {"enabled": true}},
             "experimental": true, "selinux-enabled": false, "log-driver": "syslog", "log-opts": {"tag": "x"}}""");
        assertThat(options.notes).hasSize(4).allMatch(note -> note.contains("has no effect"));
    }

    @Test
    void aLabelWithoutEffectIsReported() throws IOException {
        assertThat(read("{\"labels\": [\"muster.ingress=false\", \"muster.ingres=false\", \"zone=a\"]}").notes)
                .containsExactly(
                        "--label: the label muster.ingres has no effect on a node: did you mean muster.ingress?");
    }

    @Test
    void containersGetTheDnsSettings() throws IOException {
        var dns = read("""
            {"dns": ["10.0.0.53", "fd00::53"], "dns-search": ["corp.example"], "dns-opts": ["ndots:2"]}""").containers.defaults().dns();
        assertThat(dns.getNameserversList()).containsExactly("10.0.0.53", "fd00::53");
        assertThat(dns.getSearchList()).containsExactly("corp.example");
        assertThat(dns.getOptionsList()).containsExactly("ndots:2");
    }

    @Test
    void aNameOfTheApiMustBeAHostName() throws IOException {
        assertThat(read("", "--docker-name=*.example.com", "--docker-name=fd00::1").dockerNames)
                .hasSize(2);
        assertThatThrownBy(() -> read("", "--docker-name=bad host!")).hasMessageStartingWith("invalid --docker-name");
        assertThatThrownBy(() -> read("", "--label=muster.ingress=0")).hasMessageContaining("use true or false");
    }

    @Test
    void readsWhatProgramsWriteAndNamesWhatPeopleCannotSee() throws IOException {
        var options = read("{\"max-concurrent-downloads\": 10.0, \"labels\": [\"zone =a\"]}");
        assertThat(options.registries.settings().downloads()).isEqualTo(10);
        assertThat(options.notes).singleElement().asString().contains("\"labels\" has a value with");
    }
}
