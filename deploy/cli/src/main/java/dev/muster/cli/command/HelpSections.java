package dev.muster.cli.command;

import java.util.List;

/** The order of the commands in {@code muster --help}. Commands that are not named here are short forms. */
final class HelpSections {
    /** A command is a name at the top level, or a group and one of its commands. */
    record Section(String title, List<String> commands) {
        Section(String title, String commands) {
            this(title, List.of(commands.split(", ", -1)));
        }
    }

    static final List<Section> ALL = List.of(
            new Section("Start here", "swarm init, stack deploy, status, dashboard, service logs, exec"),
            new Section("Applications", "stack, service, route, secret, config, network"),
            new Section("Data", "volume, backup"),
            new Section("Cluster", "swarm, node, address, events, migrate"),
            new Section("Access", "user, client, context, audit"),
            new Section("Images and containers", "build, image, registry, login, logout, container"),
            new Section("Other commands", "info, inspect, version, system, completion, compose, builder, buildx"));

    private HelpSections() {}
}
