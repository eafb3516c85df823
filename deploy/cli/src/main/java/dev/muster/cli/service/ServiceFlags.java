package dev.muster.cli.service;

import dev.muster.cli.command.Acceptance;
import dev.muster.cli.flag.Flag;
import dev.muster.cli.flag.Flags;
import dev.muster.cli.value.FileOption;
import dev.muster.cli.value.MountOption;
import dev.muster.cli.value.NetworkOption;
import dev.muster.cli.value.Pairs;
import dev.muster.cli.value.PublishOption;
import dev.muster.stack.grammar.ShellWords;

/** The flags of {@code service create} and {@code service update}. */
final class ServiceFlags {

    private ServiceFlags() {}

    static Flags create() {
        Flags flags = new Flags()
                .section("Service")
                .text("name", "Name of the service")
                .text("mode", "string", "replicated", "replicated, global, replicated-job or global-job")
                .list("label", 'l', "Labels of the service: KEY=VALUE")
                .section("Placement")
                .list("constraint", "Run only on matching nodes, such as node.labels.zone==a or node.role!=manager")
                .list(
                        "placement-pref",
                        "pref",
                        "Spread tasks evenly over the values of a label: spread=node.labels.zone",
                        Pairs::spread)
                .section("Container")
                .list("container-label", "Labels of the containers: KEY=VALUE")
                .list("env", 'e', "Environment variables: KEY=VALUE, or KEY to take the value from your shell")
                .list("env-file", "Files with one environment variable per line")
                .list("group", "Supplementary groups of the container's user")
                .list("sysctl", "Kernel parameters: KEY=VALUE")
                .list("ulimit", "ulimit", "Ulimits: NAME=SOFT[:HARD], such as nofile=1024:4096", Pairs::ulimit)
                .list("host", "list", "Entries in /etc/hosts: NAME:IP", Pairs::host)
                .list("dns", "list", "DNS servers", Pairs::dns)
                .list("dns-option", "DNS options")
                .list("dns-search", "DNS search domains")
                .list(
                        "mount",
                        "mount",
                        "Volumes and directories: type=volume,source=data,target=/data",
                        MountOption::parse)
                .section("Network and files")
                .list("network", "network", "Networks to attach to", NetworkOption::parse)
                .list(
                        "publish",
                        'p',
                        "port",
                        "Ports to publish: 8080:80, or published=8080,target=80,mode=host",
                        PublishOption::parse)
                .list(
                        "secret",
                        "secret",
                        "Secrets, as files in /run/secrets: NAME, or source=NAME,target=FILE",
                        FileOption::parse)
                .list(
                        "config",
                        "config",
                        "Configs, as files: NAME, or source=NAME,target=/etc/app.conf",
                        FileOption::parse)
                .list(
                        "generic-resource",
                        "list",
                        "Generic resources of the node: KIND=NUMBER, such as gpu=1",
                        Pairs::genericResource)
                .text(
                        "endpoint-mode",
                        "string",
                        "vip",
                        "How the service's name is resolved: vip (one virtual address) or dnsrr (all tasks)");
        return common(ServiceRequirements.create(ServiceHooks.flags(flags)), true);
    }

    static Flags update() {
        Flags flags = new Flags()
                .section("Service")
                .checked("args", "command", "", "Arguments of the command", ShellWords::split)
                .text("image", "Image of the containers")
                .list("env-file", "Files with environment variables to add, one per line")
                .bool("force", "Replace the tasks even if nothing else changes")
                .bool("rollback", "Roll back to the previous spec");
        flags.section("Add and remove");
        addAndRemove(flags, "label", "list", "service labels", _ -> {});
        addAndRemove(flags, "container-label", "list", "container labels", _ -> {});
        addAndRemove(flags, "constraint", "list", "placement constraints", _ -> {});
        addAndRemove(flags, "env", "list", "environment variables", _ -> {});
        addAndRemove(flags, "group", "list", "supplementary groups", _ -> {});
        addAndRemove(flags, "sysctl", "list", "kernel parameters", _ -> {});
        addAndRemove(flags, "ulimit", "ulimit", "resource limits (ulimits)", Pairs::ulimit);
        addAndRemove(flags, "host", "list", "entries in /etc/hosts", Pairs::host);
        addAndRemove(flags, "dns", "list", "DNS servers", Pairs::dns);
        addAndRemove(flags, "dns-option", "list", "DNS options", _ -> {});
        addAndRemove(flags, "dns-search", "list", "DNS search domains", _ -> {});
        addAndRemove(flags, "mount", "mount", "mounts", MountOption::parse);
        addAndRemove(flags, "network", "network", "networks", NetworkOption::parse);
        addAndRemove(flags, "secret", "secret", "secrets", FileOption::parse);
        addAndRemove(flags, "config", "config", "configs", FileOption::parse);
        addAndRemove(flags, "generic-resource", "list", "generic resources", Pairs::genericResource);
        flags.list("placement-pref-add", "pref", "Add placement preferences", Pairs::spread)
                .list("placement-pref-rm", "pref", "Remove placement preferences", Pairs::spread)
                .list("publish-add", "port", "Add published ports", PublishOption::parse)
                .list("publish-rm", "port", "Remove published ports by their target ports", PublishOption::parse)
                .section("Network")
                .text(
                        "endpoint-mode",
                        "string",
                        "",
                        "How the service's name is resolved: vip (one virtual address) or dnsrr (all tasks)");
        return common(ServiceRequirements.update(ServiceHooks.flags(flags)), false);
    }

    private static void addAndRemove(Flags flags, String name, String word, String what, Flag.Check check) {
        flags.list(name + "-add", word, "Add or update " + what, check);
        flags.list(name + "-rm", "Remove " + what);
    }

    /** The note on a flag's default, for create only: an update keeps the service's current value. */
    private static String unless(boolean create, String value) {
        return create ? " (default " + value + ")" : "";
    }

    private static Flags common(Flags flags, boolean create) {
        Acceptance.addTo(flags.section("Service"))
                .bool("detach", 'd', "Return immediately: do not wait until the tasks run")
                .quiet("Do not show progress")
                .count("replicas", "", "Number of tasks")
                .count("max-concurrent", "", "Number of tasks of a job that run at the same time")
                .count("replicas-max-per-node", "0", "Maximum number of tasks on one node (0: no limit)")
                .section("Container")
                .text("workdir", 'w', "Working directory in the container")
                .text("user", 'u', "User or UID[:GROUP]")
                .text("hostname", "Host name of the containers")
                .checked("entrypoint", "command", "", "Replaces the image's entrypoint", ShellWords::split)
                .bool("init", "Run an init process in each container: it forwards signals and reaps zombie processes")
                .bool("tty", 't', "Allocate a terminal")
                .bool("read-only", "Mount the container's root file system read-only")
                .text("isolation", "Isolation of the containers")
                .text("stop-signal", "Signal that stops a container")
                .duration("stop-grace-period", "", "Time from the stop signal until SIGKILL" + unless(create, "10s"))
                .list("cap-add", "Add capabilities")
                .list("cap-drop", "Drop capabilities")
                .integer("oom-score-adj", "0", "Adjust the container's OOM score (-1000 to 1000)")
                .checked(
                        "credential-spec",
                        "credential-spec",
                        "",
                        "Credentials of a managed service account",
                        Pairs::credentialSpec);
        ReleaseFlags.addTo(flags);
        health(flags, create);
        resources(flags, create);
        updates(flags, "update", "pause, continue or rollback", create);
        updates(flags, "rollback", "pause or continue", create);
        return flags.section("Image")
                .bool("with-registry-auth", "Send the registry's credentials to the nodes")
                .bool("no-resolve-image", "Do not ask the registry for the image's digest and platforms");
    }

    private static void health(Flags flags, boolean create) {
        flags.section("Health check")
                .text("health-cmd", "Health check command: exit code 0 means healthy")
                .duration("health-interval", "", "Time between two checks" + unless(create, "30s"))
                .duration("health-timeout", "", "Maximum time for one check" + unless(create, "30s"))
                .duration("health-start-period", "", "Start period, in which failed checks do not count")
                .duration("health-start-interval", "", "Time between two checks in the start period")
                .integer(
                        "health-retries",
                        "0",
                        "Consecutive failures that make a container unhealthy" + unless(create, "3"))
                .bool("no-healthcheck", "Disable the image's health check");
    }

    private static void resources(Flags flags, boolean create) {
        flags.section("Resources")
                .decimal("limit-cpu", "Maximum number of CPUs, such as 0.5")
                .decimal("reserve-cpu", "CPUs that a node must have free, such as 0.5")
                .bytes("limit-memory", "Maximum memory, such as 512M")
                .bytes("reserve-memory", "Memory that a node must have free, such as 512M")
                .integer("limit-pids", "0", "Maximum number of processes (0: no limit)")
                .bytes("memory-swap", "Maximum memory and swap together")
                .notYet()
                .integer("memory-swappiness", "-1", "Memory swappiness (0 to 100)")
                .notYet()
                .section("Output")
                .text("log-driver", "Log driver: json-file, local, syslog, fluentd, gelf, journald or none")
                .list("log-opt", "Options of the log driver, such as max-size=10m")
                .section("Restart")
                .text("restart-condition", "When to restart a task: none, on-failure or any" + unless(create, "any"))
                .duration("restart-delay", "", "Time before a restart" + unless(create, "5s"))
                .count("restart-max-attempts", "", "Maximum number of restarts" + unless(create, "no limit"))
                .duration("restart-window", "", "Time window in which restarts count toward the maximum");
    }

    private static void updates(Flags flags, String kind, String actions, boolean create) {
        flags.section(kind.equals("update") ? "Rolling update" : "Rollback")
                .count(kind + "-parallelism", create ? "1" : "0", "Tasks replaced at the same time (0: all)")
                .duration(kind + "-delay", "0s", "Delay between tasks")
                .duration(kind + "-monitor", "0s", "Time to monitor each new task for failure; 0s means 5s")
                .text(kind + "-failure-action", "What to do after a failure: " + actions + unless(create, "pause"))
                .ratio(kind + "-max-failure-ratio", "Fraction of tasks that may fail, from 0 to 1")
                .text(kind + "-order", "start-first or stop-first" + unless(create, "stop-first"));
    }
}
