package dev.muster.manager.dashboard;

import dev.muster.api.ListClientsRequest;
import dev.muster.api.RemoveClientRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.http.HttpFailure;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.control.user.SecondFactors;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.Outcome.Html;
import dev.muster.manager.dashboard.page.JtefactorDialogGenerated;
import dev.muster.manager.dashboard.page.JterecoveryCodesGenerated;
import dev.muster.manager.dashboard.view.user.ClientList;
import dev.muster.manager.dashboard.view.user.FactorKey;
import dev.muster.rpc.ObjectType;
import dev.muster.rpc.Recorded;
import dev.muster.rpc.Rule;
import java.time.Instant;
import java.util.Map;

/** Actions on one's own password and second factor, on sign-ins, and on client certificates. One request. */
record AccountActions(Calls calls) {

    static void addTo(Actions actions) {
        Rule own = Rule.view(ObjectType.OBJECT).recording(Recorded.FAILURE);
        actions.of(AccountActions::new, "")
                .add("own-password", own, AccountActions::changePassword)
                .add("offer-second-factor", own, AccountActions::offer)
                .add("own-second-factor", own, AccountActions::setUp)
                .add("turn-off-second-factor", own, AccountActions::turnOff)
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

    /** The dialog with a new key. No page has a key, because pages are cached and sent again with each poll. */
    private Html offer(Form form) {
        var key = FactorKey.of(calls.offerSecondFactor());
        var fields = Map.of("began", form.text("began"));
        return Html.of(out -> JtefactorDialogGenerated.render(out, null, key, fields, form.has("replace")));
    }

    private Html setUp(Form form) {
        var codes = calls.setUpOwnSecondFactor(form.text("present"), proof(form), began(form));
        return Html.of(out -> JterecoveryCodesGenerated.render(out, null, codes));
    }

    private Done turnOff(Form form) {
        calls.turnOffOwnSecondFactor(form.text("present"), form.text("otp"));
        return new Done("Your second factor is off. Your password alone signs you in.");
    }

    static SecondFactors.Proof proof(Form form) {
        return new SecondFactors.Proof(
                form.optional("otp").orElse(""),
                form.optional("new-key").orElse(""),
                form.optional("new-otp").orElse(""));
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
