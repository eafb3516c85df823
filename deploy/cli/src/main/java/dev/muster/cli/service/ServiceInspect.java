package dev.muster.cli.service;

import dev.muster.cli.command.Invocation;
import dev.muster.cli.output.Inspection;
import dev.muster.cli.settings.ClientSettings;
import dev.muster.cli.transport.DaemonFailure;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** {@code service inspect}. */
final class ServiceInspect {

    private ServiceInspect() {}

    static void run(Invocation invocation) {
        if (invocation.is("pretty")) {
            Inspection.pretty(
                    invocation,
                    name -> new ServicePretty(invocation, ServiceCommands.named(invocation, name)).render());
            return;
        }
        String format = ClientSettings.format(invocation, "serviceInspectFormat");
        Inspection.print(
                invocation,
                format,
                invocation.operands(),
                name -> new Inspection.Found("service", json(invocation, name)));
    }

    private static String json(Invocation invocation, String name) {
        String path = "/services/" + URLEncoder.encode(name, StandardCharsets.UTF_8) + "?insertDefaults=true";
        try {
            return invocation.daemon().json(path);
        } catch (DaemonFailure failure) {
            throw LikelyService.explained(invocation, failure, name);
        }
    }
}
