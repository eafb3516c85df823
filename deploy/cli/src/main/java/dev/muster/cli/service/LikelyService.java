package dev.muster.cli.service;

import dev.muster.api.ListServicesRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.text.Spelling;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.transport.DaemonFailure;
import dev.muster.cli.transport.UnreachableFailure;
import java.util.List;

/** Suggests a service for a name that does not exist: users leave out the stack's name, or mistype. */
public final class LikelyService {

    private LikelyService() {}

    /** The daemon's failure, with a suggestion added if it says that the service does not exist. */
    public static DaemonFailure explained(Invocation invocation, DaemonFailure failure, String name) {
        return failure.isNotFound()
                ? new DaemonFailure(failure.code(), failure.daemonMessage() + hint(invocation, name))
                : failure;
    }

    /** A hint to append to the message that there is no such service; empty if no name is similar. */
    static String hint(Invocation invocation, String name) {
        List<String> names = names(invocation);
        String hint = names.stream()
                .filter(known -> known.endsWith("_" + name))
                .findFirst()
                .map(known -> "did you mean \"" + known + "\"?")
                .orElseGet(() -> Spelling.near(name, names));
        return hint.isEmpty() ? "" : "; " + hint;
    }

    /** The names of all services; empty if the daemon does not list them, since they only improve an error message. */
    private static List<String> names(Invocation invocation) {
        var request = ListServicesRequest.getDefaultInstance();
        try {
            return invocation.call(ControlCalls.listServices(), request).getServicesList().stream()
                    .map(service -> service.getSpec().getAnnotations().getName())
                    .toList();
        } catch (DaemonFailure | UnreachableFailure _) {
            return List.of();
        }
    }
}
