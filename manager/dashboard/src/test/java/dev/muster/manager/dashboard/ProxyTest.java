package dev.muster.manager.dashboard;

import static dev.muster.manager.dashboard.Managers.ask;
import static dev.muster.manager.dashboard.Managers.getPage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.muster.api.Node;
import dev.muster.api.network.Subnet;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.dashboard.session.GroupRoles;
import dev.muster.manager.dashboard.session.TrustedProxy;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.rpc.UserRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A proxy that authenticates users. */
class ProxyTest {
    private static final String PROXY = "192.0.2.80";
    private static final GroupRoles ROLES = GroupRoles.parse(List.of("cn=ops,dc=x=operator", "staff=viewer"));

    private final Managers managers = new Managers();

    private static TrustedProxy proxy(String range, Optional<Supplier<String>> secret, boolean proven) {
        return new TrustedProxy(
                List.of(Subnet.parseAny(range).orElseThrow()), secret, () -> proven, ROLES, "172.18.0.0/16");
    }

    private Dashboard behind(TrustedProxy proxy) {
        return managers.manager(Optional.of(proxy), Optional.empty());
    }

    private static Map<String, String> from(String address, String... more) {
        var headers = new HashMap<>(Map.of(AskedExchange.FROM, address, "Muster-Key", "none"));
        for (int i = 0; i < more.length; i += 2) {
            headers.put(more[i], more[i + 1]);
        }
        return headers;
    }

    @Test
    void peopleHaveTheRoleOfTheirGroupsAndOthersStayOutside() {
        Dashboard site = behind(proxy(PROXY, Optional.empty(), true));
        AskedExchange page = getPage(site, from(PROXY, "Remote-User", "ann", "Remote-Groups", "staff, other"));
        assertThat(page.answeredHeader("Muster-User")).isEqualTo("proxy:ann");
        assertThat(page.answer()).contains("<small>viewer<");

        assertThat(getPage(site, from(PROXY, "Remote-User", "eve", "Remote-Groups", "other")))
                .satisfies(refused -> assertThat(refused.status()).isEqualTo(403))
                .satisfies(refused -> assertThat(refused.answer()).contains("eve is in no group"));
        assertThat(getPage(site, from("192.0.2.81", "Remote-User", "ann", "Remote-Groups", "staff")))
                .satisfies(refused -> assertThat(refused.status()).isEqualTo(403))
                .satisfies(refused -> assertThat(refused.answer()).contains("through the proxy"));
    }

    @Test
    void withoutAProxyTheHeadersMeanNothing() {
        assertThat(getPage(managers.manager(), from(PROXY, "Remote-User", "ann", "Remote-Groups", "staff"))
                        .status())
                .isEqualTo(401);
    }

    @Test
    void aLinkOfAManagerWorksFromEverywhere() {
        Dashboard site = behind(proxy(PROXY, Optional.empty(), true));
        String login = "{\"code\": \"" + managers.codes.make() + "\"}";
        Map<String, String> session = Managers.session(ask(site, "POST", "/login", from("198.51.100.1"), login));
        session.put(AskedExchange.FROM, "198.51.100.1");
        assertThat(getPage(site, session).status()).isEqualTo(200);

        String password = "{\"name\": \"ann\", \"password\": \"correct horse battery\"}";
        assertThat(ask(site, "POST", "/login", from("198.51.100.1"), password).status())
                .isEqualTo(403);
        assertThat(ask(site, "POST", "/login", from(PROXY), password).status()).isEqualTo(401);
    }

    @Test
    void thePageAccountSendsPeopleToTheProxy() {
        var request = from(PROXY, "Remote-User", "ann", "Remote-Groups", "staff");
        assertThat(ask(behind(proxy(PROXY, Optional.empty(), true)), "GET", "/view/account", request, "")
                        .answer())
                .contains("You are proxy:ann", "The proxy in front of this dashboard has signed you in")
                .doesNotContain("own-password", "sign-ins\"");
    }

    @Test
    void aPageElsewhereCannotAskInSomebodysName() {
        Map<String, String> request = from(PROXY, "Remote-User", "ann", "Remote-Groups", "staff");
        request.remove("Muster-Key");
        assertThat(getPage(behind(proxy(PROXY, Optional.empty(), true)), request)
                        .status())
                .isEqualTo(401);
    }

    @Test
    void anAddedHeaderDoesNotTakeTheOthersPlace() {
        Dashboard site = behind(proxy(PROXY, Optional.empty(), true));
        assertThat(getPage(site, from(PROXY, "Remote-User", "root\nann", "Remote-Groups", "staff"))
                        .status())
                .isEqualTo(400);
    }

    @Test
    void wrongPasswordsBehindTheProxyDelayOnlyThatClient() {
        Dashboard site = behind(proxy(PROXY, Optional.empty(), true));
        String guess = "{\"name\": \"ann\", \"password\": \"a guess of many\"}";
        for (int i = 0; i < 5; i++) {
            ask(site, "POST", "/login", from(PROXY, "X-Forwarded-For", "1.1.1.1\n198.51.100.7"), guess);
        }
        assertThat(ask(site, "POST", "/login", from(PROXY, "X-Forwarded-For", "2.2.2.2, 198.51.100.7"), guess)
                        .status())
                .isEqualTo(429);
        assertThat(ask(site, "POST", "/login", from(PROXY, "X-Forwarded-For", "198.51.100.8"), guess)
                        .status())
                .isEqualTo(401);
    }

    @Test
    void whereContainersHaveSuchAddressesTheProxyNeedsASecret() {
        var node = Node.newBuilder().setId("n1");
        node.getStatusBuilder().setAddress("192.0.2.7");
        managers.log.propose(
                new ChangeSetBuilder(managers.now, "test").create(node.build()).build());
        assertThat(proxy("192.0.2.0/24", Optional.empty(), true).problem(managers.state()))
                .hasValueSatisfying(why -> assertThat(why).contains("192.0.2.7", "--dashboard-proxy-secret"));
        assertThat(proxy("127.0.0.1", Optional.empty(), true).problem(managers.state()))
                .isPresent();
        assertThat(proxy("172.18.3.0/24", Optional.empty(), true).problem(managers.state()))
                .isPresent();
        assertThat(proxy(PROXY, Optional.empty(), true).problem(managers.state()))
                .isEmpty();

        TrustedProxy secretive = proxy("192.0.2.0/24", Optional.of(() -> "a long secret of theirs"), true);
        assertThat(secretive.problem(managers.state())).isEmpty();
        String[] ann = {"Remote-User", "ann", "Remote-Groups", "staff"};
        assertThat(getPage(behind(secretive), from("192.0.2.7", ann)).status()).isEqualTo(403);
        Map<String, String> right = from("192.0.2.7", ann);
        right.put("Muster-Proxy-Secret", "a long secret of theirs");
        assertThat(getPage(behind(secretive), right).status()).isEqualTo(200);
        assertThat(getPage(behind(proxy("192.0.2.0/24", Optional.empty(), false)), from("192.0.2.7", ann))
                        .status())
                .isEqualTo(403);
    }

    @Test
    void theGreatestRoleCounts() {
        assertThat(ROLES.of(List.of("staff", "cn=ops,dc=x"))).contains(UserRole.OPERATOR);
        assertThat(GroupRoles.parse(List.of("*=viewer")).of(List.of())).contains(UserRole.VIEWER);
        assertThat(ROLES.of(List.of("*"))).isEmpty();
    }
}
