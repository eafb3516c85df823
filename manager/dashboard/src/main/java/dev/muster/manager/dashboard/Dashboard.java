package dev.muster.manager.dashboard;

import dev.muster.api.call.ControlCalls;
import dev.muster.http.ConnectionLimits;
import dev.muster.http.Exchange;
import dev.muster.http.Handler;
import dev.muster.http.HttpFailure;
import dev.muster.http.Route;
import dev.muster.http.Router;
import dev.muster.manager.control.follow.Following;
import dev.muster.manager.control.gate.CallAudit;
import dev.muster.manager.control.gate.Gate;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.user.Audit;
import dev.muster.manager.dashboard.openid.OpenId;
import dev.muster.manager.dashboard.session.Identities;
import dev.muster.manager.dashboard.session.LoginCodes;
import dev.muster.manager.dashboard.session.Sessions;
import dev.muster.manager.dashboard.session.Tickets;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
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

    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
                    + " connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    /** The terminal writes style elements of its own. */
    private static final String SHELL_POLICY = POLICY.replace("style-src 'self'", "style-src 'self' 'unsafe-inline'");

    /** Marks the routes for callers who are not signed in. They show nothing of the cluster, and do not pass the gate. */
    private static final Rule PUBLIC = Rule.view(ObjectType.OBJECT).named("Public");

    private final Sessions sessions;
    private final Identities identities;
    private final ConnectionLimits behindProxy = new ConnectionLimits();
    private final LoginRoutes logins;
    private final Tickets tickets;
    private final Gate gate;
    private final Router router = new Router(this::admit);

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
        this.tickets = new Tickets(random, context.clock());
        this.gate = new Gate(
                identities, new CallAudit(() -> audit(context), context.host(), context.clock(), Runnable::run));
        var assets = new Assets();
        String document = Pages.document(assets, provider.map(OpenId::name).orElse(""));
        router.add("GET", "/{address...}", PUBLIC, html(document, POLICY))
                .add("GET", "/shell/{task...}", PUBLIC, html(Pages.shell(assets), SHELL_POLICY))
                .add("GET", "/assets/{file...}", PUBLIC, assets::send)
                .add("POST", "/login", PUBLIC, logins::login)
                .add("POST", Following.WEBHOOK_PATH + "{token}", PUBLIC, exchange -> webhook(context, exchange))
                .add("POST", "/invited", PUBLIC, logins::acceptInvitation)
                .add("POST", "/provider", PUBLIC, logins::leaveForProvider);
        var cache = new PageCache(context);
        var contents = new ContentsRoute(context);
        Rule exec = ControlCalls.exec().rule().named("UseTerminal");
        new Pages(cache, context, exchange -> identities.reader(exchange)).addTo(router);
        new TaskParts(context).addTo(router);
        RecipeActions.addTo(new Actions(router, context.control(), cache::clear), context.views(), random);
        Actions.addTo(router, context.control(), cache::clear)
                .add("GET", "/lines", ControlCalls.serviceLogs().rule(), new LogLines(context)::send)
                .add("GET", "/contents/{node}", ControlCalls.nodeContents().rule(), contents::send)
                .add(
                        "GET",
                        "/contents/{node}/networks",
                        ControlCalls.nodeContents().rule(),
                        contents::sendNetworks)
                .add("POST", "/lines", ControlCalls.serviceLogs().rule().recording(Recorded.NOTHING), tickets::issue)
                .add("POST", "/terminal/{task}", exec, tickets::issue)
                .add(
                        "GET",
                        "/terminal/{task}",
                        exec.recording(Recorded.CONTAINER_ACTION),
                        exchange -> Shell.serve(context, exchange))
                .add("POST", "/logout", Rule.view(ObjectType.OBJECT), logins::logout);
    }

    /** The request's content is ignored, so it suits every git server. */
    private static void webhook(DashboardContext context, Exchange exchange) throws IOException {
        try {
            if (!context.control().get().following().requestCheck(exchange.pathParameter("token"))) {
                throw new HttpFailure(404, "no stack has this webhook");
            }
        } catch (ControlFailure _) {
            throw new HttpFailure(503, "the managers cannot store this now");
        }
        exchange.respond(202);
    }

    private static Handler html(String document, String policy) {
        byte[] bytes = document.getBytes(StandardCharsets.UTF_8);
        return exchange -> exchange.responseHeader("Content-Security-Policy", policy)
                .responseHeader("Cache-Control", "no-cache")
                .respond(200, "text/html; charset=utf-8", bytes);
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
            throw new HttpFailure(429, "too many requests from " + client.getHostAddress() + " are in progress");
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
                .responseHeader("Referrer-Policy", "no-referrer")
                .responseHeader("Cache-Control", "no-store");
        if (exchange.method().equals("POST")) {
            requireOwnPage(exchange);
        }
        router.handle(exchange);
    }

    private void admit(Route route, Exchange exchange, Handler handler) throws IOException {
        if (route.rule().equals(PUBLIC)) {
            handler.handle(exchange);
            return;
        }
        if (route.pattern().startsWith(Pages.PREFIX)) {
            sessions.renewal(exchange).ifPresent(cookie -> exchange.responseHeader("Set-Cookie", cookie));
        }
        boolean webSocket =
                exchange.header("Upgrade").filter("websocket"::equalsIgnoreCase).isPresent();
        gate.let(route, webSocket ? tickets.redeem(exchange) : exchange, handler);
    }

    /** Refuses cross-site requests. Browsers send the origin of a request; other programs need not. */
    private static void requireOwnPage(Exchange exchange) {
        var site = exchange.header("Sec-Fetch-Site");
        var origin = exchange.header("Origin");
        boolean own = site.isPresent()
                ? site.get().equals("same-origin")
                : origin.isEmpty()
                        || origin.get()
                                .equals("https://" + exchange.header("Host").orElse(""));
        if (!own) {
            throw new HttpFailure(403, "this request comes from another site: nothing was done");
        }
    }

    /** The routes for users who have signed in. */
    public List<Route> routes() {
        return router.routes().stream()
                .filter(route -> !route.rule().equals(PUBLIC))
                .toList();
    }

    /** Ends the log streams and shells of users who were signed out or whose role has changed. */
    public void endWhatIsRefused() {
        gate.closeUnauthorized();
    }

    /** Tells the other managers about logouts that could not be sent immediately. Blocks while they do not answer. */
    public void storeLogouts() {
        logins.storeLogouts();
    }
}
