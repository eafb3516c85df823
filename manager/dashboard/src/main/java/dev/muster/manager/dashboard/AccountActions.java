package dev.muster.manager.dashboard;

import dev.muster.api.ControlCalls;
import dev.muster.api.ListClientsRequest;
import dev.muster.api.RemoveClientRequest;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.view.user.ClientList;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
import java.time.Instant;

/** Actions on one's own password, on sign-ins, and on client certificates. One request. */
record AccountActions(Calls calls) {

    static void addTo(Actions actions) {
        Rule own = Rule.view(ObjectType.OBJECT).recording(Recorded.FAILURE);
        actions.of(AccountActions::new, "")
                .add("own-password", own, AccountActions::changePassword)
                .add(
                        "end-own-session",
                        own,
                        (it, form) -> it.end(it.calls.caller().name(), form));
        actions.of(AccountActions::new, "user")
                .add("end-session", ControlCalls.updateUser().rule(), (it, form) -> it.end(form.text("user"), form));
        actions.of(AccountActions::new, "client")
                .add("revoke-client", ControlCalls.removeClient().rule(), AccountActions::revoke);
    }

    private Done changePassword(Form form) {
        if (!form.text("password").equals(form.text("again"))) {
            throw new HttpFailure(400, "The two new passwords do not match.");
        }
        calls.changeOwnPassword(form.text("present"), form.text("password"), began(form));
        return new Done("Your password is changed. Your other sign-ins have ended.");
    }

    private Done end(String name, Form form) {
        calls.endSession(name, began(form));
        return new Done("The sign-in has ended on all managers.");
    }

    private static Instant began(Form form) {
        return Instant.ofEpochMilli(form.number("began"));
    }

    private Done revoke(Form form) {
        String name = form.text("client");
        boolean shown =
                calls
                        .call(ControlCalls.listClients(), ListClientsRequest.getDefaultInstance())
                        .getClientsList()
                        .stream()
                        .anyMatch(client -> client.getName().equals(name)
                                && ClientList.fingerprint(client).equals(form.text("fingerprint")));
        if (!shown) {
            throw Form.changed();
        }
        form.requireConfirmation(name);
        calls.call(
                ControlCalls.removeClient(),
                RemoveClientRequest.newBuilder().setName(name).build());
        return new Done("The certificate of " + name + " is revoked.");
    }
}
