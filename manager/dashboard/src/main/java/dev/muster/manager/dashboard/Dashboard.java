package dev.muster.manager.dashboard;

import dev.muster.api.ControlCalls;
import dev.muster.http.ConnectionLimits;
import dev.muster.http.Exchange;
import dev.muster.http.Handler;
import dev.muster.http.HttpFailure;
import dev.muster.http.Route;
import dev.muster.http.Router;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.user.Audit;
import dev.muster.manager.dashboard.openid.OpenId;
import dev.muster.manager.dashboard.session.Identities;
import dev.muster.manager.dashboard.session.LoginCodes;
import dev.muster.manager.dashboard.session.Sessions;
import dev.muster.manager.gate.CallAudit;
import dev.muster.manager.gate.Gate;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
import dev.muster.rpc.UserRole;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/**
 * The dashboard's site. Every address returns the same small document, which contains no cluster data. Its script signs
 * in and fetches the content from {@code /view} plus the address. Any thread.
 */
public final class Dashboard implements Handler {
    /** The terminal writes style elements of its own. */
    private static final String SHELL_STYLE = "style-src 'self' 'unsafe-inline'";

    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
                    + " connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    private final Sessions sessions;
    private final Identities identities;
    private final ConnectionLimits behindProxy = new ConnectionLimits();
    private final LoginRoutes logins;
    private final InvitationRoutes invited;
    private final Assets assets = new Assets();
    private final byte[] document;
    private final byte[] shell;
    private final Gate access;
    private final Router inside;

    /** @param provider an identity provider with which users can also sign in; empty if there is none */
    public Dashboard(
            DashboardContext context,
            LoginCodes codes,
            Sessions sessions,
            Identities identities,
            Optional<OpenId> provider,
            SecureRandom random) {
        this.sessions = sessions;
        this.identities = identities;
        this.logins = new LoginRoutes(context, codes, sessions, identities, provider);
        this.invited = new InvitationRoutes(context.control(), sessions, identities);
        this.document =
                Pages.document(assets, provider.map(OpenId::name).orElse("")).getBytes(StandardCharsets.UTF_8);
        this.shell = Pages.shell(assets).getBytes(StandardCharsets.UTF_8);
        this.access = new Gate(
                identities, new CallAudit(() -> audit(context), context.host(), context.clock(), Runnable::run));
        var cache = new PageCache(context);
        var pages = new Pages(cache, context);
        var shells = new Shells(context.control(), random);
        Rule users = Rule.of(UserRole.ADMIN, "UsersView", ObjectType.OBJECT);
        Rule exec = ControlCalls.exec().rule();
        this.inside = Actions.addTo(new Router(access), context.control(), cache::forget)
                .add("GET", "/view/{page...}", Rule.view(ObjectType.OBJECT), pages::send)
                .add("GET", "/view/users", users, pages::send)
                .add("GET", "/view/users/{user}", users, pages::send)
                .add("GET", "/view/audit", ControlCalls.listAudit().rule().named("AuditView"), pages::send)
                .add("GET", "/lines", ControlCalls.serviceLogs().rule(), new LogLines(context)::send)
                .add("POST", "/terminal/{task}", exec.named("UseTerminal"), shells::run)
                .add("POST", "/typed/{shell}", exec.named("UseTyped").recording(Recorded.NOTHING), shells::type)
                .add("POST", "/resized/{shell}", exec.named("UseResized").recording(Recorded.NOTHING), shells::resize)
                .add("POST", "/logout", Rule.view(ObjectType.OBJECT), logins::logout);
    }

    /** Empty while there is no leader, so that no answer waits for an entry that cannot be written. */
    private static Optional<Audit> audit(DashboardContext context) {
        try {
            return context.contact().get().leaderless().isPresent()
                    ? Optional.empty()
                    : Optional.of(context.control().get().audit());
        } catch (ControlFailure _) {
            return Optional.empty();
        }
    }

    @Override
    public void handle(Exchange exchange) throws IOException {
        if (!identities.isByProxy(exchange)) {
            answer(exchange);
            return;
        }
        InetAddress client = InetAddress.ofLiteral(identities.address(exchange));
        if (!behindProxy.enter(client)) {
            throw new HttpFailure(429, "too many requests from " + client.getHostAddress() + " are under way");
        }
        try {
            answer(exchange);
        } finally {
            behindProxy.leave(client);
        }
    }

    private void answer(Exchange exchange) throws IOException {
        exchange.responseHeader("Content-Security-Policy", POLICY)
                .responseHeader("X-Content-Type-Options", "nosniff")
                .responseHeader("Referrer-Policy", "no-referrer");
        String path = exchange.path();
        if (exchange.method().equals("POST")) {
            requireOwnPage(exchange);
        }
        if (exchange.method().equals("POST") && path.equals("/login")) {
            logins.login(exchange);
        } else if (exchange.method().equals("POST") && path.equals("/invited")) {
            invited.enter(exchange);
        } else if (exchange.method().equals("POST") && path.equals("/provider")) {
            logins.leaveForProvider(exchange);
        } else if (!exchange.method().equals("GET") || path.startsWith("/view/") || path.equals("/lines")) {
            exchange.responseHeader("Cache-Control", "no-store");
            if (path.startsWith("/view/")) {
                sessions.renewal(exchange).ifPresent(cookie -> exchange.responseHeader("Set-Cookie", cookie));
            }
            inside.handle(exchange);
        } else if (path.startsWith("/assets/")) {
            assets.send(exchange);
        } else if (path.startsWith("/shell/")) {
            exchange.responseHeader("Content-Security-Policy", POLICY.replace("style-src 'self'", SHELL_STYLE))
                    .responseHeader("Cache-Control", "no-cache")
                    .respond(200, "text/html; charset=utf-8", shell);
        } else {
            exchange.responseHeader("Cache-Control", "no-cache").respond(200, "text/html; charset=utf-8", document);
        }
    }

    /** Refuses cross-site requests. Browsers send the origin of a request; other programs need not. */
    private static void requireOwnPage(Exchange exchange) {
        boolean own = exchange.header("Sec-Fetch-Site")
                .map(site -> site.equals("same-origin"))
                .or(() -> exchange.header("Origin")
                        .map(origin -> origin.equals(
                                "https://" + exchange.header("Host").orElse(""))))
                .orElse(true);
        if (!own) {
            throw new HttpFailure(403, "this comes from a page of another site: nothing was done");
        }
    }

    /** The routes for users who have signed in. */
    public List<Route> routes() {
        return inside.routes();
    }

    /** Ends the log streams and shells of users who were signed out or whose role has changed. */
    public void endWhatIsRefused() {
        access.cutWhatIsRefused();
    }

    /** Tells the other managers about logouts that could not be sent immediately. Blocks while they do not answer. */
    public void tellWhoHasLeft() {
        logins.tellOthers();
    }
}
