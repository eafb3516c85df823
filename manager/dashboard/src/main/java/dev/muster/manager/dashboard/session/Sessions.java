package dev.muster.manager.dashboard.session;

import dev.muster.api.Cluster;
import dev.muster.api.DashboardState;
import dev.muster.api.ListedSession;
import dev.muster.api.User;
import dev.muster.http.Exchange;
import dev.muster.http.HttpCaller;
import dev.muster.manager.control.user.SecondFactors;
import dev.muster.manager.security.login.SessionEnds;
import dev.muster.manager.state.ClusterState;
import dev.muster.rpc.UserRole;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Sessions of the dashboard. Each has two halves, and a request needs both. One is a cookie; cookies ignore ports, so a
 * browser also sends it to services published on this host. The other is a key that only the page keeps. Both are
 * derived from the user and the login time, with a secret that all managers share and that changes with the keys of
 * their logs. So any manager can check a session, and none has to store it. The cookie also holds the time of its last
 * use. Any thread.
 */
public final class Sessions {
    /** {@code __Host-}: only this host can set it, and only over TLS. */
    private static final String COOKIE = "__Host-muster";

    static final String KEY_HEADER = "Muster-Key";

    /** The cookie outlives the session, to show which user was signed in with this browser before. */
    private static final Duration COOKIE_LIFETIME = Duration.ofDays(90);

    /** The minimum interval between renewals of the cookie. */
    private static final Duration RENEWAL_INTERVAL = Duration.ofMinutes(10);

    private static final int MAX_ENDED = 1000;
    private static final int KEY_ID_LENGTH = 8;

    private final Supplier<byte[]> secret;
    private final Supplier<ClusterState> state;
    private final InstantSource clock;

    /** Sessions that were ended on this manager, and that the other managers do not know about yet. */
    private final Set<Session> pendingLogouts = new LinkedHashSet<>();

    /**
     * The cookie and the key that a browser gets when a user signs in.
     *
     * @param cookie the {@code Set-Cookie} header
     */
    public record Credentials(String cookie, String key) {}

    private record Used(Session session, Instant last) {}

    /**
     * Stores only the logouts that the other managers do not know about yet.
     *
     * @param secret the secret that all managers share; fails while there is none
     * @param state holds the users' roles, which are read at each request
     */
    public Sessions(Supplier<byte[]> secret, Supplier<ClusterState> state, InstantSource clock) {
        this.secret = secret;
        this.state = state;
        this.clock = clock;
    }

    /** Describes a session that is about to begin, for the lists of sign-ins. */
    public ListedSession listed(String name, Exchange exchange, String address) {
        return ListedSession.newBuilder()
                .setName(name)
                .setBeganMs(clock.millis())
                .setAddress(address)
                .setBrowser(Browsers.name(exchange.header("User-Agent").orElse("")))
                .setKeyId(keyId())
                .build();
    }

    /** Changes with the secret, and gives nothing of it away. */
    public String keyId() {
        return seal("id", "").substring(0, KEY_ID_LENGTH);
    }

    public Credentials start(User user, Instant began) {
        return start(Session.of(user, began));
    }

    /** Starts a session for a login by link. Only root on a manager can get a link. */
    public Credentials startOfRoot(Instant began) {
        return start(Session.ofRoot(began));
    }

    /** Starts a session for a person whom an identity provider has authenticated. */
    public Credentials startExternal(String name, UserRole role, Instant began) {
        return start(Session.external(name, role, began));
    }

    private Credentials start(Session session) {
        return new Credentials(used(session, session.began()), seal("key", session.text()));
    }

    private String used(Session session, Instant last) {
        String text = session.text() + "." + last.toEpochMilli();
        return cookie(text + "." + seal("cookie", text), COOKIE_LIFETIME);
    }

    /**
     * The {@code Set-Cookie} header that renews the idle timeout of the caller's session; empty if no renewal is due.
     */
    public Optional<String> renewal(Exchange exchange) {
        Instant now = clock.instant();
        return valid(exchange)
                .filter(used -> now.isAfter(used.last().plus(RENEWAL_INTERVAL)))
                .map(used -> used(used.session(), now));
    }

    /** Ends the caller's session on this manager immediately; returns the header that removes its cookie. */
    public synchronized String end(Exchange exchange) {
        session(exchange).ifPresent(session -> {
            if (pendingLogouts.size() >= MAX_ENDED) {
                pendingLogouts.remove(pendingLogouts.iterator().next());
            }
            pendingLogouts.add(session);
        });
        return cookie("", Duration.ZERO);
    }

    /** Sessions that were ended here, and of which the other managers do not know yet. */
    public synchronized List<Session> pendingLogouts() {
        Instant now = clock.instant();
        pendingLogouts.removeIf(session -> now.isAfter(session.began().plus(SessionEnds.MAX_DURATION)));
        return List.copyOf(pendingLogouts);
    }

    /** Notes that the cluster's state now records the end of the session. */
    public synchronized void logoutStored(Session session) {
        pendingLogouts.remove(session);
    }

    private static String cookie(String value, Duration lifetime) {
        return COOKIE + "=" + value + "; Path=/; Max-Age=" + lifetime.toSeconds()
                + "; Secure; HttpOnly; SameSite=Strict";
    }

    /**
     * Returns the user of a request, with their current role. Empty if the caller is not signed in, or the user was
     * removed or signed out.
     */
    public Optional<HttpCaller> caller(Exchange exchange, String address) {
        return session(exchange).flatMap(session -> caller(session, address));
    }

    /** Like {@code caller}, but only for logins by link, which need no other authentication. */
    public Optional<HttpCaller> callerByLink(Exchange exchange, String address) {
        return session(exchange).filter(Session::isOfRoot).flatMap(session -> caller(session, address));
    }

    private Optional<HttpCaller> caller(Session session, String address) {
        if (session.isOfRoot()) {
            return Optional.of(new HttpCaller("root", UserRole.ADMIN, address));
        }
        ClusterState known = state.get();
        Optional<UserRole> role = session.given();
        if (role.isEmpty()) {
            role = known.userNamed(session.name())
                    .filter(user -> session.isOf(user) && !SecondFactors.isMissing(known, user))
                    .flatMap(user -> UserRole.of(user.getRole()));
        }
        return role.map(found -> new HttpCaller(session.name(), found, address));
    }

    /** Whether this user was signed in with this browser before, and has not signed out. */
    public boolean knows(Exchange exchange, String name) {
        return cookie(exchange)
                .flatMap(this::sealed)
                .filter(used -> used.session().name().equals(name))
                .isPresent();
    }

    Optional<Session> session(Exchange exchange) {
        return valid(exchange).map(Used::session);
    }

    private Optional<Used> valid(Exchange exchange) {
        String key = exchange.header(KEY_HEADER).orElse("");
        return cookie(exchange)
                .flatMap(this::sealed)
                .filter(used -> same(key, seal("key", used.session().text())))
                .filter(used -> used.session().lasts(used.last(), clock.instant()) && !isEnded(used.session()));
    }

    private static Optional<String> cookie(Exchange exchange) {
        return exchange.header("Cookie").stream()
                .flatMap(header -> Arrays.stream(header.split(";", -1)))
                .map(String::strip)
                .filter(cookie -> cookie.startsWith(COOKIE + "="))
                .map(cookie -> cookie.substring(COOKIE.length() + 1))
                .findFirst();
    }

    /** The content of a cookie, if its seal is valid. */
    private Optional<Used> sealed(String cookie) {
        int end = Math.max(0, cookie.lastIndexOf('.'));
        String text = cookie.substring(0, end);
        if (!same(cookie.substring(end), "." + seal("cookie", text))) {
            return Optional.empty();
        }
        String last = text.substring(text.lastIndexOf('.') + 1);
        return Optional.of(new Used(Session.parse(text), Instant.ofEpochMilli(Long.parseLong(last))));
    }

    private synchronized boolean isEnded(Session session) {
        DashboardState known =
                state.get().cluster().map(Cluster::getDashboard).orElse(DashboardState.getDefaultInstance());
        return pendingLogouts.contains(session) || SessionEnds.ended(known, session.name(), session.began());
    }

    static boolean same(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }

    /** Proves that a manager of this cluster has written the text for that purpose. */
    public String seal(String purpose, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.get(), "HmacSHA256"));
            return Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(mac.doFinal((purpose + ":" + text).getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HmacSHA256", e);
        }
    }
}
