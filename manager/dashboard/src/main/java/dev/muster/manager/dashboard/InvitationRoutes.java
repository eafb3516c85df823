package dev.muster.manager.dashboard;

import dev.muster.http.Exchange;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.Control;
import dev.muster.manager.dashboard.session.Identities;
import dev.muster.manager.dashboard.session.Sessions;
import dev.muster.rpc.RpcFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/** Handles invitation links from an admin: the user chooses a password and is signed in. Any thread. */
final class InvitationRoutes {
    private final Supplier<Control> control;
    private final Sessions sessions;
    private final Identities identities;

    InvitationRoutes(Supplier<Control> control, Sessions sessions, Identities identities) {
        this.identities = identities;
        this.control = control;
        this.sessions = sessions;
    }

    /** Answers with the half of the session that the page keeps, as a login does. */
    void enter(Exchange exchange) throws IOException {
        identities.requireDoor(exchange);
        Form form = Form.of(exchange);
        Sessions.Halves halves;
        try {
            halves = sessions.start(control.get()
                    .invitations()
                    .accept(
                            form.text("user"),
                            form.text("invitation"),
                            form.text("password"),
                            identities.address(exchange)));
        } catch (RpcFailure failure) {
            throw new HttpFailure(failure.code().httpStatus(), failure.text());
        }
        exchange.responseHeader("Set-Cookie", halves.cookie())
                .responseHeader("Cache-Control", "no-store")
                .respond(200, "text/plain", halves.key().getBytes(StandardCharsets.UTF_8));
    }
}
