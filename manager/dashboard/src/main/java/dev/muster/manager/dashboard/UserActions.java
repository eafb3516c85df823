package dev.muster.manager.dashboard;

import dev.muster.api.CreateUserRequest;
import dev.muster.api.ListUsersRequest;
import dev.muster.api.RemoveUserRequest;
import dev.muster.api.RequireSecondFactorRequest;
import dev.muster.api.ResetSecondFactorRequest;
import dev.muster.api.UpdateUserRequest;
import dev.muster.api.User;
import dev.muster.api.call.ControlCalls;
import dev.muster.manager.control.gate.Calls;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.Outcome.Html;
import dev.muster.manager.dashboard.page.JteinvitationGenerated;
import dev.muster.manager.dashboard.view.Query;
import java.util.Map;

/** Admin actions on accounts. One request. */
record UserActions(Calls calls) {

    static void addTo(Actions actions) {
        actions.of(UserActions::new, "user")
                .add("add-user", ControlCalls.createUser().rule(), UserActions::add)
                .add("invite", ControlCalls.updateUser().rule(), (own, form) -> own.invite(form.text("user")))
                .add("user-role", ControlCalls.updateUser().rule(), UserActions::role)
                .add("sign-out", ControlCalls.updateUser().rule(), UserActions::signOut)
                .add("remove-user", ControlCalls.removeUser().rule(), UserActions::remove)
                .add("reset-second-factor", ControlCalls.resetSecondFactor().rule(), UserActions::resetSecondFactor);
        actions.of(UserActions::new, "")
                .add("require-second-factor", ControlCalls.requireSecondFactor().rule(), (own, _) -> own.require(true))
                .add(
                        "optional-second-factor",
                        ControlCalls.requireSecondFactor().rule(),
                        (own, _) -> own.require(false));
    }

    /** Adds a user with a password, or with a link by which the user chooses one. */
    private Outcome add(Form form) {
        String name = form.text("user").strip();
        if (form.text("password").isEmpty()) {
            calls.createWithoutPassword(name, form.text("role"));
            return invite(name);
        }
        User user = calls.call(
                        ControlCalls.createUser(),
                        CreateUserRequest.newBuilder()
                                .setName(name)
                                .setRole(form.text("role"))
                                .setPassword(form.text("password"))
                                .build())
                .getUser();
        return new Done(user.getName() + " has an account, and is " + user.getRole() + ".");
    }

    /** The code comes after the #, so it appears in no log. */
    private Html invite(String name) {
        String code = calls.invite(name);
        String link = "/#for=" + Query.encoded(name) + "&invitation=" + code;
        return Html.of(out -> JteinvitationGenerated.render(out, null, name, link));
    }

    private Done role(Form form) {
        String name = form.text("user");
        boolean shown =
                calls.call(ControlCalls.listUsers(), ListUsersRequest.getDefaultInstance()).getUsersList().stream()
                        .anyMatch(user ->
                                user.getName().equals(name) && user.getRole().equals(form.text("was")));
        if (!shown) {
            throw Form.changed();
        }
        update(UpdateUserRequest.newBuilder().setName(name).setRole(form.text("role")));
        return new Done(
                name + " is " + form.text("role") + " now.",
                "Undo",
                "/do/user-role",
                Map.of("user", name, "was", form.text("role"), "role", form.text("was")));
    }

    private void update(UpdateUserRequest.Builder request) {
        calls.call(ControlCalls.updateUser(), request.build());
    }

    private Done signOut(Form form) {
        update(UpdateUserRequest.newBuilder().setName(form.text("user")).setEndSessions(true));
        return new Done(form.text("user") + " is signed out everywhere.");
    }

    private Done resetSecondFactor(Form form) {
        String name = form.text("user");
        calls.call(
                ControlCalls.resetSecondFactor(),
                ResetSecondFactorRequest.newBuilder().setName(name).build());
        return new Done(name + " has no second factor now, and is signed out everywhere.");
    }

    private Done require(boolean required) {
        calls.call(
                ControlCalls.requireSecondFactor(),
                RequireSecondFactorRequest.newBuilder().setRequired(required).build());
        return new Done("A second factor is " + (required ? "required" : "optional") + " now.");
    }

    private Done remove(Form form) {
        String name = form.text("user");
        form.requireConfirmation(name);
        calls.call(
                ControlCalls.removeUser(),
                RemoveUserRequest.newBuilder().setName(name).build());
        return new Done("The account of " + name + " is removed.").thenGoTo("/users");
    }
}
