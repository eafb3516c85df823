package dev.muster.cli.user;

import dev.muster.api.CreateUserRequest;
import dev.muster.api.ListUsersRequest;
import dev.muster.api.RemoveUserRequest;
import dev.muster.api.RequireSecondFactorRequest;
import dev.muster.api.ResetSecondFactorRequest;
import dev.muster.api.UpdateUserRequest;
import dev.muster.api.User;
import dev.muster.api.call.ControlCalls;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.EachOf;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Listing;
import dev.muster.cli.output.NaturalOrder;
import dev.muster.cli.output.RelativeTime;
import dev.muster.cli.output.Row;
import java.time.Instant;
import java.util.List;

/** The commands of {@code muster user}. */
public final class UserCommands {

    private static final Listing LISTING =
            Listing.columns("Name", "Role", "CreatedAt=CREATED", "LastLogin=LAST LOGIN", "SecondFactor=SECOND FACTOR");

    private UserCommands() {}

    public static List<Command> commands() {
        return List.of(
                Command.of(
                        "add",
                        "[OPTIONS] USER",
                        "Add a user; reads the password from a prompt or standard input",
                        UserCommands::roleFlag,
                        UserCommands::add),
                Command.of(
                        "factor",
                        "[required|optional]",
                        "Show or set whether users with a password need a second factor",
                        Flags::none,
                        UserCommands::factor),
                Command.of("ls", "[OPTIONS]", "List users", UserCommands::listFlags, UserCommands::list)
                        .alias("list"),
                Command.of("logout", "USER [USER...]", "Sign users out everywhere", Flags::none, UserCommands::signOut),
                Command.of(
                        "passwd",
                        "USER",
                        "Change a user's password, and sign the user out everywhere",
                        Flags::none,
                        UserCommands::changePassword),
                Command.of(
                        "reset-factor",
                        "USER [USER...]",
                        "Remove the second factor of users who have lost it, and sign them out",
                        Flags::none,
                        UserCommands::resetFactor),
                Command.of("rm", "USER [USER...]", "Remove users, and sign them out", Flags::none, UserCommands::remove)
                        .alias("remove"),
                Command.of(
                        "role",
                        "USER viewer|responder|deployer|operator|admin",
                        "Change a user's role, and sign the user out everywhere",
                        Flags::none,
                        UserCommands::changeRole),
                Command.of(
                        "token",
                        "NAME",
                        "Create a token for reading metrics on the dashboard's port; `rm` revokes it",
                        Flags::none,
                        UserCommands::token));
    }

    public static Flags roleFlag() {
        return new Flags()
                .text(
                        "role",
                        "string",
                        "viewer",
                        "viewer: read-only; responder: can also scale, restart and roll back; deployer: can also"
                                + " change images; operator: can also change what runs, and so can become root on the"
                                + " nodes and admin; admin: everything");
    }

    private static void add(Invocation invocation) {
        var request = CreateUserRequest.newBuilder()
                .setName(invocation.first())
                .setRole(invocation.text("role"))
                .setPassword(password(invocation))
                .build();
        var created = invocation.call(ControlCalls.createUser(), request);
        invocation.print(created.getUser().getName());
    }

    private static void token(Invocation invocation) {
        var request = CreateUserRequest.newBuilder()
                .setName(invocation.first())
                .setRole("metrics")
                .build();
        invocation.print(invocation.call(ControlCalls.createUser(), request).getToken());
    }

    private static void changePassword(Invocation invocation) {
        update(
                invocation,
                UpdateUserRequest.newBuilder().setName(invocation.first()).setPassword(password(invocation)));
    }

    /** Asks for a password. On a terminal it asks twice, because an unseen typing error would lock the user out. */
    private static String password(Invocation invocation) {
        var console = invocation.console();
        var password = invocation.askSecret("password", "Password (at least 12 characters): ");
        if (password.isEmpty()) {
            throw new CommandFailure("a password is needed");
        }
        if (console.terminal().in()
                && !invocation.askSecret("password", "Again: ").equals(password)) {
            throw new CommandFailure("the passwords do not match: nothing was changed");
        }
        return password;
    }

    private static void changeRole(Invocation invocation) {
        var words = invocation.operands();
        update(
                invocation,
                UpdateUserRequest.newBuilder().setName(words.getFirst()).setRole(words.getLast()));
    }

    private static void update(Invocation invocation, UpdateUserRequest.Builder request) {
        var updated = invocation.call(ControlCalls.updateUser(), request.build());
        invocation.print(updated.getUser().getName());
    }

    private static void signOut(Invocation invocation) {
        EachOf.run(
                invocation,
                name -> update(
                        invocation, UpdateUserRequest.newBuilder().setName(name).setEndSessions(true)));
    }

    private static void factor(Invocation invocation) {
        if (invocation.operands().isEmpty()) {
            var found = invocation.call(ControlCalls.listUsers(), ListUsersRequest.getDefaultInstance());
            invocation.print(found.getSecondFactorRequired() ? "required" : "optional");
            return;
        }
        String word = invocation.first();
        if (!List.of("required", "optional").contains(word)) {
            throw new CommandFailure("invalid value '" + word + "': use required or optional");
        }
        var request = RequireSecondFactorRequest.newBuilder().setRequired(word.equals("required"));
        var missing = invocation
                .call(ControlCalls.requireSecondFactor(), request.build())
                .getMissingList();
        invocation.print(word);
        if (!missing.isEmpty()) {
            invocation.print("Signed out until they set it up at their next sign-in: " + String.join(", ", missing));
        }
    }

    private static void resetFactor(Invocation invocation) {
        EachOf.echo(invocation, name -> {
            var request = ResetSecondFactorRequest.newBuilder().setName(name).build();
            invocation.call(ControlCalls.resetSecondFactor(), request);
        });
    }

    private static Flags listFlags() {
        return new Flags().format().quiet("Show names only");
    }

    private static void list(Invocation invocation) {
        var found = invocation.call(ControlCalls.listUsers(), ListUsersRequest.getDefaultInstance());
        List<User> users = NaturalOrder.sort(found.getUsersList(), User::getName);
        Instant now = invocation.now();
        LISTING.list(invocation, "", users, User::getName, user -> row(user, now));
    }

    private static Row row(User user, Instant now) {
        return Row.of(
                        "Name", user.getName(),
                        "Role", user.getRole(),
                        "CreatedAt", RelativeTime.ago(user.getMeta().getCreatedAt(), now),
                        "LastLogin", user.hasLastLogin() ? RelativeTime.ago(user.getLastLogin(), now) : "never",
                        "SecondFactor", user.hasSecondFactor() ? "yes" : "no")
                .time("CreatedAt", user.getMeta().getCreatedAt())
                .time("LastLogin", user.getLastLogin());
    }

    private static void remove(Invocation invocation) {
        EachOf.echo(invocation, name -> {
            var request = RemoveUserRequest.newBuilder().setName(name).build();
            invocation.call(ControlCalls.removeUser(), request);
        });
    }
}
