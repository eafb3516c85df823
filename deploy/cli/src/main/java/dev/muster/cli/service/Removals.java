package dev.muster.cli.service;

import dev.muster.api.ConfigReference;
import dev.muster.api.Mount;
import dev.muster.api.SecretReference;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Ulimit;
import dev.muster.cli.flag.Arguments;
import dev.muster.cli.value.Pairs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Warns about {@code …-rm} flags of {@code service update} that remove nothing. Each warning lists the existing
 * entries, because users easily give a volume's name instead of its path, or a variable together with its value. Pure.
 */
final class Removals {
    /** Maximum number of entries that one warning names. */
    private static final int MAX_NAMED = 5;

    private final Arguments flags;
    private final List<String> warnings = new ArrayList<>();

    private Removals(Arguments flags) {
        this.flags = flags;
    }

    /**
     * The warnings for flags that remove nothing.
     *
     * @param current the service before the update
     */
    static List<String> withoutEffect(Arguments flags, ServiceSpec current) {
        var removals = new Removals(flags);
        var task = current.getTask();
        var container = task.getContainer();
        var dns = container.getDns();
        removals.check("label-rm", current.getAnnotations().getLabelsMap().keySet());
        removals.check("container-label-rm", container.getLabelsMap().keySet());
        removals.check("env-rm", container.getEnvList().stream().map(Pairs::key));
        removals.check("mount-rm", container.getMountsList().stream().map(Mount::getTarget));
        removals.check("secret-rm", container.getSecretsList().stream().map(SecretReference::getSecretName));
        removals.check(
                "config-rm",
                container.getConfigsList().stream()
                        .filter(ConfigReference::hasFile)
                        .map(ConfigReference::getConfigName));
        removals.check("constraint-rm", task.getPlacement().getConstraintsList());
        removals.check(
                "placement-pref-rm",
                task.getPlacement().getSpreadList().stream().map(Pairs::preference));
        removals.check("group-rm", container.getGroupsList());
        removals.check("sysctl-rm", container.getSysctlsMap().keySet());
        removals.check("ulimit-rm", container.getUlimitsList().stream().map(Ulimit::getName));
        removals.check("dns-rm", dns.getNameserversList());
        removals.check("dns-search-rm", dns.getSearchList());
        removals.check("dns-option-rm", dns.getOptionsList());
        removals.check(
                "host-rm",
                container.getHostsList().stream().map(Removals::host).toList(),
                (host, asked) -> host.equals(asked) || host.startsWith(asked + ":"));
        return removals.warnings;
    }

    private void check(String flag, Stream<String> there) {
        check(flag, there.toList());
    }

    private void check(String flag, Collection<String> there) {
        check(flag, there, String::equals);
    }

    /**
     * Warns about each value of the flag that matches no entry.
     *
     * @param isMeant whether an existing entry (first argument) matches the flag's value
     */
    private void check(String flag, Collection<String> there, BiPredicate<String, String> isMeant) {
        flags.list(flag).stream()
                .filter(asked -> there.stream().noneMatch(each -> isMeant.test(each, asked)))
                .forEach(asked -> warnings.add(warning(flag, asked, there)));
    }

    /** Converts {@code IP NAME} to the form that users write, {@code NAME:IP}. */
    private static String host(String entry) {
        int space = entry.indexOf(' ');
        return space < 0 ? entry : entry.substring(space + 1) + ":" + entry.substring(0, space);
    }

    private static String warning(String flag, String value, Collection<String> there) {
        return "warning: --" + flag + " " + value + " has no effect: the service has "
                + (there.isEmpty()
                        ? "none"
                        : String.join(", ", there.stream().limit(MAX_NAMED).toList())
                                + (there.size() > MAX_NAMED ? " and " + (there.size() - MAX_NAMED) + " more" : ""));
    }
}
