package dev.muster.cli;

import static dev.muster.cli.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.RouteSettings;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.NodeCalls;
import dev.muster.api.call.RouteCalls;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RouteCommandsTest {
    private static final String ROUTED =
            "{ id: 'i' spec { annotations { name: 'web' labels { key: 'muster.route' value: 'a.test' } } } }";
    private static final String CLUSTER = """
        cluster { id: 'c' spec { routes {
          http_port: 81 https_port: 444 constraints: 'node.role==worker' trusted_proxies: '10.0.0.0/8'
          acme { email: 'me@a.test' root_pem: 'R' }
        } } }
        """;
    private static final String PROBLEMS =
            "route a.test/api (web): no task is ready\nroute a.test/api (web): no address\n";
    private static final String ADDRESSES = """
        Route of web: https://a.test/api (not ready yet; see `muster route ls`)
          no task is ready
          no address
        Route of web: https://b.test
        """;

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    @BeforeEach
    void answer() {
        SampleCluster.answer(daemon);
        daemon.on(RouteCalls.listRoutes(), """
            routes {
              route { host: 'a.test' path: '/api' service_name: 'web' port: 80 } url: 'https://a.test/api'
              desired_tasks: 2 certificate: 'waiting' problems: ['no task is ready', 'no address']
            }
            routes {
              route { host: 'b.test' service_name: 'web' redirect: 'a.test' } url: 'https://b.test'
              certificate: 'valid' works: true
            }
            """);
    }

    private void withRoutedService() {
        daemon.on(ControlCalls.getService(), "service " + ROUTED)
                .on(ControlCalls.createService(), "service " + ROUTED)
                .on(ControlCalls.listServices(), "services " + ROUTED);
    }

    @Test
    void listsRoutesWithAllTheirProblems() {
        assertThat(daemon.run("route ls web")).isEqualTo(new Run(0, """
            ROUTE        SERVICE         TASKS     CERTIFICATE
            a.test/api   web:80          0/2       waiting
            b.test       web -> a.test   -         valid
            """, PROBLEMS));
        assertThat(daemon.sent(RouteCalls.listRoutes()).getServicesList()).containsExactly("web");
        assertThat(daemon.run("route ls -q")).isEqualTo(new Run(0, "a.test/api\nb.test\n", ""));
        assertThat(daemon.run("route ls --format {{.Works}}").out()).isEqualTo("false\ntrue\n");
    }

    @Test
    void printsThePrivateRootOrSaysHowToGetOne() {
        assertThat(daemon.run("route root").err()).contains("created for the first route with tls=internal");
        daemon.on(RouteCalls.listRoutes(), "internal_root_pem: 'A\\nB\\n'");
        assertThat(daemon.run("route root")).isEqualTo(new Run(0, "A\nB\n", ""));
    }

    @Test
    void updateReplacesClearsAndKeepsSettings() {
        daemon.on(ControlCalls.getCluster(), CLUSTER);
        daemon.run(
                "swarm update --route-max-header-size 64k --route-ports 82,445 --acme-root= --route-constraint= --route-trusted-proxy ::1");
        assertThat(daemon.sent(ControlCalls.updateCluster()).getSpec().getRoutes())
                .isEqualTo(message(
                        "max_header_bytes: 65536 http_port: 82 https_port: 445 trusted_proxies: '::1' acme { email: 'me@a.test' }",
                        RouteSettings.class));
        assertThat(daemon.run("swarm update --route-proxy-protocol 0.0.0.0/0").err())
                .contains("any client can fake its address");
        assertThat(daemon.run("swarm update --route-proxy-protocol 10.0.0.0/8").err())
                .isEmpty();
        assertThat(daemon.run("swarm update --route-max-header-size=").err()).isEmpty();
        assertThat(daemon.run("swarm update --help").out()).contains("\nOptions:\n", "\nRoutes:\n");
        assertThat(daemon.run("swarm update --route-ports 80").err()).contains("such as 8080,8443");
    }

    @Test
    void infoShowsTheSettings() {
        daemon.on(NodeCalls.nodeInfo(), "state: LOCAL_ACTIVE " + CLUSTER);
        assertThat(daemon.run("info").out())
                .contains("HTTPS Port: 444", "ACME Email: me@a.test", "Constraints: node.role==worker");
    }

    @Test
    void otherCommandsTellAboutRoutes() {
        withRoutedService();
        assertThat(daemon.run("service ps web").err()).isEqualTo(PROBLEMS);
        assertThat(daemon.run("stack ps s").err()).isEqualTo(PROBLEMS);
        assertThat(daemon.run("service create -d nginx")).isEqualTo(new Run(0, "i\n", ADDRESSES));
    }

    @Test
    void deployAsksOnlyAboutServicesWithRoutes() {
        var file = "services: {db: {image: a}, web: {image: a, deploy: {labels: {muster.route: a.test}}}}";
        assertThat(daemon.run("stack deploy -d -c - s", file).err()).endsWith(ADDRESSES);
        assertThat(daemon.sent(RouteCalls.listRoutes()).getServicesList()).containsExactly("s_web");
    }

    @Test
    void aClusterWithoutRoutesIsNotAskedAboutThem() {
        for (var line : List.of("service ps web", "stack ps s", "service create -d nginx", "swarm update --name a")) {
            assertThat(daemon.run(line).status()).isZero();
        }
        assertThat(daemon.requests()).noneMatch(request -> request.path().contains("ListRoutes"));
        assertThat(daemon.sent(ControlCalls.updateCluster()).getSpec().hasRoutes())
                .isFalse();
    }

    @Test
    void tasksAreListedEvenIfTheirRoutesCannotBe() {
        withRoutedService();
        daemon.refuse(RouteCalls.listRoutes(), 503, "unavailable", "no leader");
        var tasks = daemon.run("service ps web");
        assertThat(tasks.status()).isZero();
        assertThat(tasks.err()).contains("cannot show the routes");
    }
}
