package dev.muster.manager.dashboard;

import dev.muster.api.Actor;
import dev.muster.api.ListedSession;
import dev.muster.api.User;
import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.dashboard.openid.OpenId;
import dev.muster.manager.dashboard.session.Identities;
import dev.muster.manager.dashboard.session.LoginCodes;
import dev.muster.manager.dashboard.session.Session;
import dev.muster.manager.dashboard.session.Sessions;
import dev.muster.manager.security.login.SessionEnds;
import dev.muster.manager.security.login.SignIn;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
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

    void login(Exchange exchange) throws IOException {
        Form form = Form.of(exchange);
        Sessions.Credentials credentials;
        if (form.has("code")) {
            credentials = byCode(exchange, form.text("code"));
        } else if (form.has("provided")) {
            credentials = byProvider(exchange, form);
        } else {
            credentials = byPassword(exchange, form.text("name"), form.text("password"));
        }
        // The new cookie replaces that of a link's session, which the browser then cannot end.
        if (!form.has("code") && sessions.callerByLink(exchange, "").isPresent()) {
            var _ = sessions.end(exchange);
            storeLogouts();
        }
        respond(exchange, credentials);
    }

    /** The user chooses a password, with the link of an admin. */
    void acceptInvitation(Exchange exchange) throws IOException {
        identities.requireProxyIfAny(exchange);
        Form form = Form.of(exchange);
        var session = listed(form.text("user"), exchange);
        try {
            var invitations = context.control().get().invitations();
            User user = invitations.accept(session, form.text("invitation"), form.text("password"));
            respond(exchange, sessions.start(user, began(session)));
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

    private Sessions.Credentials byPassword(Exchange exchange, String name, String password) {
        identities.requireProxyIfAny(exchange);
        var users = context.control().get().users();
        var session = listed(name, exchange);
        boolean local = !context.contact().get().outage().isEmpty();
        SignIn outcome = local
                ? users.signInLocally(name, password, session.getAddress(), sessions.knows(exchange, name))
                : users.signIn(session, password, sessions.knows(exchange, name));
        if (local && outcome instanceof SignIn.Known) {
            LOG.log(System.Logger.Level.INFO, "login as {0} from {1}", name, session.getAddress());
        }
        return switch (outcome) {
            case SignIn.Known known -> sessions.start(known.user(), began(session));
            case SignIn.Unknown _ -> throw new HttpFailure(401, "the name or the password is wrong");
            case SignIn.Later later ->
                throw new HttpFailure(
                        429,
                        "too many logins have failed: try again in "
                                + Math.max(1, later.in().toSeconds()) + " s");
        };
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
