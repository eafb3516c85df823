package dev.muster.cli.migrate;

import dev.muster.api.GroupPlan;
import dev.muster.api.ListRegistryLoginsRequest;
import dev.muster.api.SetRegistryLoginRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.image.ImageReference;
import dev.muster.api.image.RegistryNames;
import dev.muster.api.text.ShownText;
import dev.muster.cli.auth.RegistryCredentials;
import dev.muster.cli.command.Command;
import dev.muster.cli.command.CommandFailure;
import dev.muster.cli.command.Invocation;
import dev.muster.cli.console.Console;
import dev.muster.cli.flag.FlagParser;
import dev.muster.cli.share.ImageTool;
import dev.muster.cli.share.ShareCommands;
import dev.muster.cli.transport.DaemonFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Gives the cluster access to the swarm's images: by the user's registry logins, or else from this host's Docker. */
record SwarmImages(Invocation invocation) {
    /** Where the daemon reads the swarm. The user's DOCKER_HOST or context may lead to Muster. */
    private static final String DOCKER = "unix:///var/run/docker.sock";

    /** The user's logins for those registries of the groups for which the cluster has none. */
    List<SetRegistryLoginRequest> missingLogins(List<GroupPlan> groups) {
        var stored = invocation
                .call(ControlCalls.listRegistryLogins(), ListRegistryLoginsRequest.getDefaultInstance())
                .getLoginsList();
        var credentials = RegistryCredentials.load(invocation.console());
        return images(groups)
                .map(image -> ImageReference.registryOf(image.getName()))
                .distinct()
                .filter(registry -> stored.stream().noneMatch(login -> RegistryNames.same(login.getId(), registry)))
                .flatMap(registry -> credentials.login(registry).stream())
                .toList();
    }

    /** An outdated login does not stop the move: the images may be public, or on this host. */
    void store(SetRegistryLoginRequest login) {
        try {
            invocation.call(ControlCalls.setRegistryLogin(), login);
            invocation.print("The cluster logs in to " + login.getName() + " as " + login.getUsername() + ".");
        } catch (DaemonFailure failure) {
            invocation.warn(
                    "WARNING: your login for " + login.getName() + " is not stored: " + failure.daemonMessage());
        }
    }

    /** Shares the images that cannot be pulled. Fails before the first if Docker lacks one. */
    void share(List<GroupPlan> groups) {
        var unpullable =
                images(groups).filter(image -> !image.getPullable()).distinct().toList();
        if (unpullable.isEmpty()) {
            return;
        }
        Console console = withDocker(invocation.console());
        List<String> problems = new ArrayList<>();
        Optional<ImageTool> docker = ImageTool.find(console, "docker", problems::add);
        for (var image : unpullable) {
            String name = image.getName();
            if (docker.filter(tool -> has(tool, image)).isEmpty()) {
                problems.add(ShownText.line(name
                        + " cannot be pulled, and this host's Docker does not have the image that runs under its tag. "
                        + (image.getHost().isEmpty()
                                ? "Find a host that runs it with `docker service ps`, and run here: ssh HOST"
                                : "Run here: ssh " + image.getHost())
                        + " docker save " + tag(name) + " | muster image share --input -"));
            }
        }
        if (!problems.isEmpty()) {
            throw new CommandFailure(String.join("\n", problems) + "\nNothing has moved.");
        }
        List<String> words = Stream.concat(
                        Stream.of("--from", "docker", "--"),
                        unpullable.stream().map(image -> tag(image.getName())).distinct())
                .toList();
        Command share = ShareCommands.share();
        share.action()
                .run(new Invocation(
                        invocation.path(),
                        share,
                        invocation.global(),
                        FlagParser.parse(share.flags().get(), true, words),
                        console,
                        invocation.daemon()));
    }

    private static Stream<GroupPlan.Image> images(List<GroupPlan> groups) {
        return groups.stream().flatMap(group -> group.getImagesList().stream());
    }

    private static String tag(String image) {
        return image.split("@", 2)[0];
    }

    /** The tag may mean another image than the one that the swarm runs. */
    private static boolean has(ImageTool docker, GroupPlan.Image image) {
        String running = image.getId().isEmpty() ? image.getName() : image.getId();
        var ids = docker.ask("inspect", "--type", "image", "--format", "{{.Id}}", "--", running, tag(image.getName()));
        return ids.status() == 0 && ids.out().lines().distinct().count() == 1;
    }

    private static Console withDocker(Console console) {
        Map<String, String> variables = new HashMap<>(console.environment());
        variables.keySet().removeAll(Set.of("DOCKER_CONTEXT", "DOCKER_TLS", "DOCKER_TLS_VERIFY"));
        variables.put("DOCKER_HOST", DOCKER);
        return new Console(
                console.out(),
                console.err(),
                console.in(),
                console.terminal(),
                variables,
                console.directory(),
                console.clock(),
                console.nanos());
    }
}
