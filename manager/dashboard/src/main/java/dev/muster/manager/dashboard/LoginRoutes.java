package dev.muster.manager.dashboard;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.muster.api.Actor;
import dev.muster.api.ListedSession;
import dev.muster.api.User;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.dashboard.openid.OpenId;
import dev.muster.manager.dashboard.page.JtefactorCodeGenerated;
import dev.muster.manager.dashboard.page.JtefactorKeyGenerated;
import dev.muster.manager.dashboard.page.JterecoveryCodesGenerated;
import dev.muster.manager.dashboard.session.Identities;
import dev.muster.manager.dashboard.session.LoginCodes;
import dev.muster.manager.dashboard.session.Session;
import dev.muster.manager.dashboard.session.Sessions;
import dev.muster.manager.dashboard.view.user.FactorKey;
import dev.muster.manager.security.login.SessionEnds;
import dev.muster.manager.security.login.SignIn;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Signs users in and out. They sign in with the code of a link that {@code muster dashboard} printed, with name and
 * password, at an identity provider, or by accepting an invitation. Any thread.
 *
 * @param provider an identity provider with which users can also sign in; empty if there is none
 */
record LoginRoutes(
        DashboardContext context,
        LoginCodes codes,
        Sessions sessions,
        Identities identities,
        Optional<OpenId> provider) {
    private static final System.Logger LOG = System.getLogger(LoginRoutes.class.getName());
    private static final JsonMapper JSON = new JsonMapper();

    void login(Exchange exchange) throws IOException {
        Form form = Form.of(exchange);
        if (form.has("code")) {
            respond(exchange, byCode(exchange, form.text("code")));
        } else if (form.has("provided")) {
            Sessions.Credentials credentials = byProvider(exchange, form);
            endLinkSession(exchange);
            respond(exchange, credentials);
        } else {
            try {
                byPassword(exchange, form);
            } catch (ControlFailure failure) {
                throw new HttpFailure(failure.code().httpStatus(), failure.text());
            }
        }
    }

    /** The new cookie replaces that of a link's session, which the browser then cannot end. */
    private void endLinkSession(Exchange exchange) {
        if (sessions.callerByLink(exchange, "").isPresent()) {
            var _ = sessions.end(exchange);
            storeLogouts();
        }
    }

    /** The user chooses a password, with the link of an admin. One who needs a second factor gets no session. */
    void acceptInvitation(Exchange exchange) throws IOException {
        identities.requireProxyIfAny(exchange);
        Form form = Form.of(exchange);
        var session = listed(form.text("user"), exchange);
        try {
            var invitations = context.control().get().invitations();
            Optional<User> user = invitations.accept(session, form.text("invitation"), form.text("password"));
            if (user.isPresent()) {
                respond(exchange, sessions.start(user.get(), began(session)));
            } else {
                exchange.respond(204);
            }
        } catch (RpcFailure failure) {
            throw new HttpFailure(failure.code().httpStatus(), failure.text());
        }
    }

    private ListedSession listed(String name, Exchange exchange) {
        return sessions.listed(name, exchange, identities.address(exchange));
    }

    private static Instant began(ListedSession session) {
        return Instant.ofEpochMilli(session.getBeganMs());
    }

    /** Answers with the half of the session that the page keeps; the other one is a cookie. */
    private static void respond(Exchange exchange, Sessions.Credentials credentials) throws IOException {
        respond(exchange.responseHeader("Set-Cookie", credentials.cookie()), credentials.key());
    }

    private static void respond(Exchange exchange, String text) throws IOException {
        exchange.respond(200, "text/plain", text.getBytes(StandardCharsets.UTF_8));
    }

    private Sessions.Credentials byCode(Exchange exchange, String code) {
        if (!codes.use(code)) {
            throw new HttpFailure(401, "this link has been used, or is older than 10 minutes");
        }
        var session = listed(SessionEnds.OF_LINK, exchange);
        note("root", session);
        return sessions.startOfRoot(began(session));
    }

    private void byPassword(Exchange exchange, Form form) throws IOException {
        identities.requireProxyIfAny(exchange);
        String name = form.text("name");
        String password = form.text("password");
        var users = context.control().get().users();
        var session = listed(name, exchange);
        boolean local = !context.contact().get().outage().isEmpty();
        SignIn outcome = local
                ? users.signInLocally(name, password, session.getAddress(), sessions.knows(exchange, name))
                : users.signIn(session, password, AccountActions.proof(form), sessions.knows(exchange, name));
        if (local && outcome instanceof SignIn.Known) {
            LOG.log(System.Logger.Level.INFO, "login as {0} from {1}", name, session.getAddress());
        }
        switch (outcome) {
            case SignIn.Known(User user) -> {
                endLinkSession(exchange);
                respond(exchange, sessions.start(user, began(session)));
            }
            case SignIn.SetUp(User user, List<String> recoveryCodes) -> {
                endLinkSession(exchange);
                var credentials = sessions.start(user, began(session));
                exchange.responseHeader("Set-Cookie", credentials.cookie());
                String step = Pages.write(out -> JterecoveryCodesGenerated.render(out, null, recoveryCodes));
                respond(exchange, 200, Map.of("key", credentials.key(), "step", step));
            }
            case SignIn.NeedsCode _ ->
                ask(
                        exchange,
                        "Enter the code of your second factor.",
                        Pages.write(out -> JtefactorCodeGenerated.render(out, null, "Code")));
            case SignIn.NeedsSetup _ -> {
                var key = FactorKey.of(users.secondFactors().offer(name));
                ask(
                        exchange,
                        "This cluster requires a second factor. Set it up to continue.",
                        Pages.write(out -> JtefactorKeyGenerated.render(out, null, key)));
            }
            case SignIn.Unknown _ -> throw new HttpFailure(401, "the name or the password is wrong");
            case SignIn.Later later ->
                throw new HttpFailure(
                        429,
                        "too many logins have failed: try again in "
                                + Math.max(1, later.in().toSeconds()) + " s");
        }
    }

    /** Asks for more fields. The page sends them with the name and the password, so no half-open session exists. */
    private static void ask(Exchange exchange, String message, String fields) throws IOException {
        respond(exchange, 401, Map.of("message", message, "step", fields));
    }

    private static void respond(Exchange exchange, int status, Map<String, String> answer) throws IOException {
        exchange.respond(status, "application/json", JSON.writeValueAsBytes(answer));
    }

    private OpenId provider(Exchange exchange) {
        identities.requireProxyIfAny(exchange);
        return provider.orElseThrow(
                () -> new HttpFailure(404, "there is no identity provider (musterd --dashboard-oidc)"));
    }

    /** Answers with the address of the identity provider's login page. */
    void leaveForProvider(Exchange exchange) throws IOException {
        respond(exchange, provider(exchange).begin(Form.of(exchange).text("site")));
    }

    private Sessions.Credentials byProvider(Exchange exchange, Form form) {
        OpenId.Person person = provider(exchange).finish(form.text("site"), form.text("provided"), form.text("state"));
        var session = listed(person.name(), exchange);
        note(person.name(), session);
        return sessions.startExternal(person.name(), person.role(), began(session));
    }

    /** Records a login in the audit log and in the list of sign-ins, if the cluster can accept writes. */
    private void note(String name, ListedSession session) {
        String address = session.getAddress();
        if (context.contact().get().leaderless().isPresent()) {
            LOG.log(System.Logger.Level.INFO, "login as {0} from {1}", name, address);
            return;
        }
        Actor actor = Actor.newBuilder().setName(name).setAddress(address).build();
        try {
            CurrentActor.as(actor, () -> {
                context.control().get().dashboard().noteLogin(session);
                return actor;
            });
        } catch (ControlFailure failure) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "login as {0} from {1}, not in the audit: {2}",
                    name,
                    address,
                    failure.text());
        }
    }

    /** Ends the session here immediately, and on the other managers as soon as they can be told. */
    void logout(Exchange exchange) throws IOException {
        if (identities.isKnownByProxy(exchange)) {
            throw new HttpFailure(409, "The proxy in front of this dashboard has signed you in: sign out there.");
        }
        exchange.responseHeader("Set-Cookie", sessions.end(exchange));
        String here =
                "You are signed out on this manager. The others follow as soon as a majority of managers responds.";
        respond(exchange, storeLogouts() ? "You are signed out." : here);
    }

    /** Stores in the cluster which sessions have ended here; false if some are not stored yet. */
    boolean storeLogouts() {
        for (Session session : sessions.pendingLogouts()) {
            try {
                context.control().get().dashboard().end(session.name(), session.began());
                sessions.logoutStored(session);
            } catch (ControlFailure failure) {
                LOG.log(
                        System.Logger.Level.DEBUG,
                        "the other managers do not know of a logout yet: {0}",
                        failure.text());
                return false;
            }
        }
        return true;
    }
}
