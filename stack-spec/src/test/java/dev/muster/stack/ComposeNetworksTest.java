package dev.muster.stack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Compose files expect of their networks and their hosts. */
class ComposeNetworksTest {

    private static List<String> attachments(Stacks stack) {
        return stack.specs().getServicesList().stream()
                .flatMap(service -> service.getTask().getNetworksList().stream())
                .map(network -> network.getTarget() + network.getAliasesList())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"host", "none"})
    void aNetworkModeIsTheOnlyNetwork(String mode) {
        var stack = Stacks.service("network_mode: " + mode + ", ports: ['80:80']");
        assertThat(attachments(stack)).containsExactly(mode + "[]");
        assertThat(stack.specs().getNetworksList()).isEmpty();
        assertThat(stack.web().getEndpoint().getPortsList()).isEmpty();
        assertThat(stack.parsed().warnings()).singleElement().asString().contains(mode + " publishes no ports");
        assertThat(stack.rendered(true).refused()).isEmpty();
        assertThat(attachments(stack.strict())).containsExactly("s_default[web]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        network_mode: service:vpn | network_mode: service:vpn is not supported (tasks cannot share
        network_mode: container:vpn | network_mode: container:vpn is not supported (tasks cannot share
        network_mode: proxy | network_mode: proxy is not supported (expected host or none
        network_mode: host, networks: [default] | network_mode: host cannot be combined with networks
        """)
    void refusesANetworkThatTheServiceWouldNotGet(String lines, String problem) {
        assertThat(Stacks.service(lines).problems()).startsWith("f1.yml:1:46: service web: " + problem);
    }

    @Test
    void linksAndContainerNamesResolve() {
        var stack = Stacks.of("""
            services:
              app: {image: x, links: ["db:database", db]}
              db: {image: x, container_name: shop-db, networks: [default, back]}
            networks: {back: }
            """);
        assertThat(attachments(stack))
                .containsExactly("s_default[app]", "s_back[db, shop-db]", "s_default[db, database, shop-db]");
        assertThat(stack.parsed().warnings()).isEmpty();
        assertThat(attachments(stack.strict())).containsExactly("s_default[app]", "s_back[db]", "s_default[db]");
    }

    @Test
    void aNameThatCannotResolveGetsAWarning() {
        var stack = Stacks.of("""
            services:
              a: {image: x, links: ["b:db", gone]}
              b: {image: x, links: ["a:db", c]}
              c: {image: x, networks: [n], container_name: a}
            networks: {n: }
            """);
        assertThat(attachments(stack)).containsExactly("s_default[a]", "s_default[b]", "s_n[c]");
        assertThat(stack.parsed().warnings())
                .containsExactly(
                        "f1.yml:2:25: links: db does not resolve to b: the name also refers to another service; use b",
                        "f1.yml:2:33: links: gone does not resolve: the stack has no service gone",
                        "f1.yml:3:25: links: db does not resolve to a: the name also refers to another service; use a",
                        "f1.yml:3:33: links: c does not resolve: the services share no network",
                        "f1.yml:4:48: container_name: a does not resolve to c: the name also refers to another"
                                + " service; use c");
    }

    @Test
    void namesMustersDirectoryForABindOfDockers() {
        assertThat(Stacks.service("volumes: [//var/lib/docker/volumes:/v, /var/lib/docker-x:/x]")
                        .parsed()
                        .warnings())
                .containsExactly("f1.yml:1:42: //var/lib/docker/volumes is one of Docker's paths: use"
                        + " /var/lib/muster/volumes, unless the node has the package muster-docker");
    }
}
