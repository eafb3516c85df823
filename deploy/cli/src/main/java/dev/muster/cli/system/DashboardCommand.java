package dev.muster.cli.system;

import dev.muster.api.DashboardRequest;
import dev.muster.api.call.NodeCalls;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;

/** {@code muster dashboard}. */
public final class DashboardCommand {
    private DashboardCommand() {}

    public static Command command() {
        return Command.of(
                "dashboard",
                "",
                "Print a one-time dashboard sign-in link, valid for 10 minutes",
                Flags::new,
                DashboardCommand::run);
    }

    private static void run(Invocation invocation) {
        var dashboard = invocation.call(NodeCalls.dashboard(), DashboardRequest.getDefaultInstance());
        invocation.print(dashboard.getUrl());
        invocation.warn("This sign-in link works once, and is valid for 10 minutes."
                + (dashboard.getFingerprint().isEmpty()
                        ? ""
                        : " The browser will show a warning, because the certificate is signed by the"
                                + " cluster's own CA. Its SHA-256 fingerprint is "
                                + dashboard.getFingerprint()));
        if (!dashboard.getWarning().isEmpty()) {
            invocation.warn("WARNING: " + dashboard.getWarning());
        }
    }
}
