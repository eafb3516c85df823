package dev.muster.manager.dashboard;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.Cluster;
import dev.muster.api.FeatureLevel;
import dev.muster.api.channel.NodeChannel;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.Control;
import dev.muster.manager.control.TestControl;
import dev.muster.manager.control.gate.AskedExchange;
import dev.muster.manager.control.log.LogSource;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.dashboard.openid.OpenId;
import dev.muster.manager.dashboard.session.Identities;
import dev.muster.manager.dashboard.session.LoginCodes;
import dev.muster.manager.dashboard.session.Sessions;
import dev.muster.manager.dashboard.session.TrustedProxy;
import dev.muster.manager.dashboard.view.Contacts;
import dev.muster.manager.dashboard.view.Freshness;
import dev.muster.manager.security.trust.ExternalAuthority;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.LocalLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** The dashboards of managers that share a cluster's state and keys. Not thread-safe. */
final class Managers {
    final LocalLog log = new LocalLog(new ClusterStates());
    final LoginCodes codes = new LoginCodes(new SecureRandom(), this::now);
    final Sessions sessions;
    Instant now = Instant.parse("2026-01-01T00:00:00Z");

    Freshness.Contact contact = Contacts.withLeader("n1");

    NodeChannel node = _ -> {
        throw new IllegalStateException("nothing runs here");
    };

    LogSource logs = (_, _, _) -> {};

    ImageResolver registry = (_, _) -> new ImageResolver.Unresolved("there is no registry");

    final Control control = TestControl.of(
            log,
            log.states(),
            (image, auth) -> this.registry.resolve(image, auth),
            (selector, options, sink) -> this.logs.read(selector, options, sink),
            start -> this.node.open(start),
            ExternalAuthority.NONE,
            this::now,
            new Random(7),
            new SecureRandom());

    Managers() {
        log.propose(new ChangeSetBuilder(now, "test")
                .create(Cluster.newBuilder()
                        .setId("c1")
                        .setFeatureLevel(FeatureLevel.CURRENT)
                        .build())
                .build());
        sessions = sessions();
    }

    private Instant now() {
        return now;
    }

    ClusterState state() {
        return log.states().current();
    }

    private Sessions sessions() {
        return new Sessions(() -> "of all managers".getBytes(StandardCharsets.UTF_8), this::state, this::now);
    }

    Dashboard manager() {
        return manager(Optional.empty(), Optional.empty());
    }

    /** One more of them. */
    Dashboard manager(Optional<TrustedProxy> proxy, Optional<OpenId.Settings> provider) {
        Sessions own = sessions();
        var random = new SecureRandom();
        return new Dashboard(
                new DashboardContext(
                        TestPages.views(this::state, this::now),
                        Map::of,
                        () -> control,
                        "host",
                        () -> contact,
                        this::now),
                codes,
                own,
                new Identities(own, proxy),
                provider.map(settings -> new OpenId(settings, own::seal, random, this::now)),
                random);
    }

    /** What a manager answers; a failure is an answer too. */
    static AskedExchange ask(
            Dashboard manager, String method, String target, Map<String, String> headers, String content) {
        var exchange = new AskedExchange(method, target, headers, content);
        try {
            manager.handle(exchange);
        } catch (HttpFailure failure) {
            exchange.respond(failure.status(), "", failure.text().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return exchange;
    }

    static String post(Dashboard manager, Map<String, String> session, String action, Map<String, String> fields) {
        return ask(
                        manager,
                        "POST",
                        "/do/" + action,
                        session,
                        new JsonMapper().valueToTree(fields).toString())
                .answer();
    }

    static AskedExchange getPage(Dashboard manager, Map<String, String> headers) {
        return ask(manager, "GET", "/view/", headers, "");
    }

    /** Both halves of a session that an answer has begun. */
    static Map<String, String> session(AskedExchange login) {
        return new HashMap<>(Map.of("Cookie", cookie(login), "Muster-Key", login.answer()));
    }

    static String cookie(AskedExchange answer) {
        String cookie = answer.answeredHeader("Set-Cookie");
        return cookie.substring(0, Math.max(0, cookie.indexOf(';')));
    }

    /** Signs in with a link. */
    Map<String, String> signIn(Dashboard manager) {
        return session(ask(manager, "POST", "/login", Map.of(), "{\"code\": \"" + codes.make() + "\"}"));
    }
}
