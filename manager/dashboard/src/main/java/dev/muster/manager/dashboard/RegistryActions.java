package dev.muster.manager.dashboard;

import dev.muster.api.ListRegistryLoginsRequest;
import dev.muster.api.ListTrustRulesRequest;
import dev.muster.api.ListTrustRulesResponse;
import dev.muster.api.RemoveRegistryLoginRequest;
import dev.muster.api.RemoveTrustRuleRequest;
import dev.muster.api.SetRegistryLoginRequest;
import dev.muster.api.SetTrustRuleRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.call.TrustCalls;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.view.settings.TrustView;

/** Actions on the cluster's logins to registries, and on its trust rules. One request. */
record RegistryActions(Calls calls) {

    static void addTo(Actions actions) {
        actions.of(RegistryActions::new, "registry")
                .add("set-registry-login", ControlCalls.setRegistryLogin().rule(), RegistryActions::set)
                .add("remove-registry-login", ControlCalls.removeRegistryLogin().rule(), RegistryActions::remove);
        actions.of(RegistryActions::new, "pattern")
                .add("set-trust-rule", TrustCalls.set().rule(), RegistryActions::trust)
                .add("remove-trust-rule", TrustCalls.remove().rule(), RegistryActions::untrust);
    }

    private Outcome trust(Form form) {
        boolean unchanged =
                calls.call(TrustCalls.list(), ListTrustRulesRequest.getDefaultInstance()).getEntriesList().stream()
                        .map(ListTrustRulesResponse.Entry::getRule)
                        .anyMatch(rule -> rule.getPattern().equals(form.text("pattern"))
                                && TrustView.pem(rule)
                                        .strip()
                                        .equals(form.text("keys")
                                                .replace("\r", "")
                                                .strip()));
        if (unchanged) {
            return Done.NO_CHANGE;
        }

        var request =
                SetTrustRuleRequest.newBuilder().setName(form.text("pattern")).addKeys(form.text("keys"));
        var response = calls.call(TrustCalls.set(), request.build());
        return new Done(("Images of " + response.getRule().getPattern() + " must be signed. "
                        + String.join(". ", response.getWarningsList()))
                .strip());
    }

    private Outcome untrust(Form form) {
        form.requireConfirmation(form.text("pattern"));
        var request = RemoveTrustRuleRequest.newBuilder().setName(form.text("pattern"));
        var removed = calls.call(TrustCalls.remove(), request.build());
        return new Done("The trust rule " + removed.getPattern() + " is removed.");
    }

    private Outcome set(Form form) {
        var request = SetRegistryLoginRequest.newBuilder()
                .setName(form.text("registry"))
                .setUsername(form.optional("username").orElse(""))
                .setPassword(form.has("password") ? form.text("password") : "")
                .setHelper(form.optional("helper").orElse(""))
                .setNoCheck(form.has("no-check"))
                .setReplaces(form.number("serial"));
        if (isStored(request)) {
            return Done.NO_CHANGE;
        }
        var login = calls.call(ControlCalls.setRegistryLogin(), request.build()).getLogin();
        return new Done("The cluster logs in to " + login.getId() + " as " + login.getUsername()
                        + (request.getNoCheck() ? ". The login was not checked." : "."))
                .thenGoTo("/registries");
    }

    /** An empty password field keeps the stored password. */
    private boolean isStored(SetRegistryLoginRequest.Builder request) {
        return request.getPassword().isEmpty()
                && calls
                        .call(ControlCalls.listRegistryLogins(), ListRegistryLoginsRequest.getDefaultInstance())
                        .getLoginsList()
                        .stream()
                        .anyMatch(login -> login.getId().equals(request.getName())
                                && login.getSerial() == request.getReplaces()
                                && login.getHelper().equals(request.getHelper())
                                && request.getUsername()
                                        .equals(login.getHelper().isEmpty() ? login.getUsername() : ""));
    }

    private Outcome remove(Form form) {
        form.requireConfirmation(form.text("registry"));
        var request = RemoveRegistryLoginRequest.newBuilder()
                .setName(form.text("registry"))
                .setSerial(form.number("serial"));
        var removed = calls.call(ControlCalls.removeRegistryLogin(), request.build());
        return new Done("The login to " + removed.getRegistry() + " is removed.");
    }
}
