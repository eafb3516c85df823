package dev.muster.cli.service;

import dev.muster.cli.command.Invocation;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.output.Inspection;
import dev.muster.cli.settings.ClientSettings;
import dev.muster.cli.transport.DaemonFailure;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** {@code service inspect}. */
final class ServiceInspect {

    private ServiceInspect() {}

    static Flags flags() {
        return new Flags().formatWithShorthand().bool("pretty", "Print in a readable form");
    }

    static int run(Invocation invocation) {
        if (invocation.is("pretty")) {
            if (invocation.arguments().has("format")) {
                throw invocation.failure("--format is incompatible with human friendly format");
            }
            return dev.muster.cli.command.EachOf.run(invocation.arguments().rest(), name -> {
                var service = ServiceCommands.named(invocation, name);
                invocation.console().out().print(new ServicePretty(invocation, service).render());
            });
        }
        return Inspection.print(
                invocation,
                ClientSettings.format(invocation, "serviceInspectFormat"),
                "service",
                invocation.arguments().rest(),
                name -> json(invocation, name));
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
