package dev.muster.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.ServiceSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteAdviceTest {
    private static final ServiceSpec TRAEFIK = traefik("""
            --providers.swarm --providers.swarm.exposedByDefault=false
            --entryPoints.web.address=:8000 --entryPoints.websecure.address :443 --entryPoints.office.address=:8443""");

    private static ServiceSpec traefik(String arguments) {
        var spec = service("edge", """
                traefik.http.middlewares.to-https.redirectscheme.scheme=https
                traefik.http.middlewares.to-https.redirectscheme.permanent=true
                traefik.http.middlewares.lan.ipWhiteList.sourceRange=10.0.0.0/8, 192.168.1.7
                traefik.http.middlewares.vpn.ipallowlist.sourcerange=100.64.0.0/10
                traefik.http.middlewares.deep.ipallowlist.sourcerange=10.0.0.0/8
                traefik.http.middlewares.deep.ipallowlist.ipstrategy.depth=1
                traefik.http.middlewares.staff.basicauth.users=ann:$apr1$x$hash
                traefik.http.middlewares.api.stripprefix.prefixes=/api
                traefik.http.middlewares.sso.forwardauth.address=http://auth:9091""").toBuilder();
        spec.getTaskBuilder()
                .getContainerBuilder()
                .setImage("traefik:v3.1")
                .addAllArgs(List.of(arguments.split("\\s+")));
        Map.of(80, 8000, 443, 443, 8443, 8443)
                .forEach((published, target) -> spec.getEndpointBuilder()
                        .addPortsBuilder()
                        .setPublishedPort(published)
                        .setTargetPort(target));
        return spec.build();
    }

    private static ServiceSpec service(String name, String labels) {
        var spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().setName(name);
        labels.lines()
                .map(line -> line.split("=", 2))
                .forEach(pair -> spec.getAnnotationsBuilder().putLabels(pair[0], pair[1]));
        return spec.build();
    }

    /** The lines about a service with the router app. In {@code more}, R stands for the router and S for its service. */
    private static List<String> advice(ServiceSpec traefik, String more) {
        var web = service(
                "web",
                ("traefik.enable=true;R.rule=Host(`a.test`);S.server.port=3000;" + more)
                        .replace(";", "\n")
                        .replace("R.", "traefik.http.routers.app.")
                        .replace("S.", "traefik.http.services.app.loadbalancer."));
        return RouteAdvice.of(List.of(traefik, web)).stream()
                .filter(line -> line.startsWith("  "))
                .map(String::strip)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", textBlock = """
            R.entrypoints=websecure -> a.test,port=3000
            R.rule=Host(`A.test`,`b.test`) && PathPrefix(`/p/`) -> a.test/p,port=3000 b.test/p,port=3000
            R.rule=(Host(`a.test`) || host("b.test")) && PathPrefix(`/`) -> a.test,port=3000 b.test,port=3000
            R.rule=Host(`a.test`) || Host(`b.test`) && PathPrefix(`/p`) -> a.test,port=3000 b.test/p,port=3000
            R.rule=PathPrefix(`/api`) && Host(`a.test`);R.middlewares=api@swarm -> a.test/api,port=3000,strip=true
            S.server.scheme=h2c;S.sticky.cookie.name=id;S.passHostHeader=true -> a.test,port=3000,protocol=h2c,sticky=true
            R.middlewares=to-https, lan@docker -> a.test,port=3000,allow=10.0.0.0/8,allow=192.168.1.7
            R.service=b;traefik.http.services.b.loadBalancer.server.port=81 -> a.test,port=81
            """)
    void aRouterBecomesOneLabelForEachAlternative(String labels, String routes) {
        assertThat(advice(TRAEFIK, "R.tls.certResolver=le;" + labels))
                .allMatch(line -> line.startsWith("muster.route.app"))
                .map(line -> line.split("=", 2)[1])
                .containsExactly(routes.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", textBlock = """
            R.middlewares=lan,sso -> its middleware sso (forwardauth) has no counterpart
            R.middlewares=lan@file -> its middleware lan@file is not defined by labels
            R.middlewares=lan;traefik.http.middlewares.lan.ipwhitelist.sourcerange=::/0 -> or not in one way
            R.middlewares=lan,vpn -> two middlewares of one kind
            R.middlewares=deep -> has the setting ipstrategy.depth
            R.middlewares=api -> strips another path
            R.rule=Host(`a.test`) && !PathPrefix(`/admin`) -> its rule uses !
            R.rule=Host(`a.test`) && Path(`/x`) -> its rule uses Path
            R.rule=HostRegexp(`{name:.+}`) -> its rule uses HostRegexp
            R.rule=Host(`a.test`) || PathPrefix(`/p`) -> matches any host name
            R.rule=Host(`a.test,tls=off`) -> has the value
            R.rule=Host(`a.test`) && PathPrefix(`/{id}`) -> invalid path
            R.rule=Host(`a.test` -> cannot be read
            R.rule= -> missing
            R.tls.options=clients@file -> it has the setting tls.options
            R.priority=9 -> it has the setting priority
            R.entrypoints=office -> not published on port 80 or 443
            R.service=api@internal -> it leads to api@internal
            S.healthcheck.path=/ -> has the setting loadbalancer.healthcheck.path
            traefik.enable=false -> lacks traefik.enable=true
            traefik.enable= -> lacks traefik.enable=true
            """)
    void anythingElseGetsOnlyItsReason(String labels, String reason) {
        assertThat(advice(TRAEFIK, "R.tls=true;" + labels))
                .singleElement()
                .asString()
                .startsWith("No label for the router app: ")
                .contains(reason);
    }

    @Test
    void aPairOfRoutersForHttpAndHttpsBecomesOneRoute() {
        String pair = "R.entrypoints=websecure;R.tls.certresolver=le;traefik.http.routers.plain.entrypoints=web;"
                + "traefik.http.routers.plain.rule=Host(`a.test`);";

        assertThat(advice(TRAEFIK, pair + "traefik.http.routers.plain.middlewares=to-https"))
                .containsExactly(
                        "muster.route.app=a.test,port=3000",
                        "Router plain: it only redirects to HTTPS, which routes do by default");
        assertThat(advice(TRAEFIK, pair))
                .containsExactly(
                        "muster.route.app=a.test,port=3000",
                        "Router plain: a.test is also served with TLS, so HTTP will be redirected");
    }

    @Test
    void tlsAndMiddlewareAlsoComeFromTheEntryPoint() {
        var secure = traefik("""
                --entrypoints.web.address=:8000 --entrypoints.web.http.redirections.entrypoint.to=websecure
                --entrypoints.websecure.address=:443 --entrypoints.websecure.http.tls.certresolver=le
                --entrypoints.websecure.http.middlewares=vpn@swarm""");

        assertThat(advice(secure, "")).containsExactly("muster.route.app=a.test,port=3000,allow=100.64.0.0/10");
        assertThat(advice(secure, "R.entrypoints=web"))
                .singleElement()
                .asString()
                .contains("only redirects");
        assertThat(advice(TRAEFIK, "R.entrypoints=web")).containsExactly("muster.route.app=a.test,port=3000,tls=off");
        assertThat(advice(traefik("--configFile=/t.yml"), "R.entrypoints=web"))
                .singleElement()
                .asString()
                .contains("not known whether it has TLS");
    }

    @Test
    void passwordsNeedASecretAndAreNotShown() {
        assertThat(String.join("\n", advice(TRAEFIK, "R.tls=true;R.middlewares=staff")))
                .contains("=a.test,port=3000,users=staff_users\n", "htpasswd -nB", "tls=secret:NAME")
                .doesNotContain("$hash");
    }

    @Test
    void aGuardedPathWithoutALabelIsNotOpenedByTheRouteOfItsHost() {
        assertThat(
                        advice(
                                TRAEFIK,
                                "traefik.http.routers.admin.rule=Host(`a.test`) && PathPrefix(`/admin`);"
                                        + "traefik.http.routers.admin.middlewares=sso;traefik.tcp.routers.db.rule=HostSNI(`*`)"))
                .containsExactly(
                        "No label for the router admin: its middleware sso (forwardauth) has no counterpart",
                        "No label for the router app: its route could also get the requests of the router admin, which has no label",
                        "No label for the router db (tcp): routes are only for HTTP");
    }

    @Test
    void aGuardedPrefixThatWouldGuardLessHasAWarning() {
        var admin =
                "traefik.http.routers.admin.rule=Host(`a.test`) && PathPrefix(`/admin`);traefik.http.routers.admin.middlewares=vpn;";

        assertThat(advice(TRAEFIK, admin))
                .anyMatch(line -> line.startsWith("WARNING: Traefik also protects a.test/admin.php"));
        assertThat(advice(TRAEFIK, admin + "R.middlewares=vpn"))
                .hasSize(2)
                .allMatch(line -> line.startsWith("muster.route"));
    }

    @Test
    void routersThatContradictEachOtherGetNoLabelAndNeitherDoesTheirHost() {
        String admin = ".rule=Host(`a.test`) && PathPrefix(`/admin`);traefik.http.routers.";

        assertThat(advice(
                        TRAEFIK,
                        "traefik.http.routers.one" + admin + "one.middlewares=lan;traefik.http.routers.two" + admin
                                + "two.middlewares=vpn"))
                .hasSize(3)
                .allMatch(line -> line.startsWith("No label"));
    }

    @Test
    void thereIsNoAdviceWithoutRoutersOrWithTwoProxies() {
        assertThat(RouteAdvice.of(List.of(TRAEFIK))).singleElement().asString().startsWith("No service");
        assertThat(RouteAdvice.of(List.of(TRAEFIK, traefik("--api"))))
                .singleElement()
                .asString()
                .contains("several services run Traefik");
    }
}
