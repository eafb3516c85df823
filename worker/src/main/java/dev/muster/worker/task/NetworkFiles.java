package dev.muster.worker.task;

import dev.muster.api.DnsConfig;
import dev.muster.net.sandbox.Sandbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The files below /etc that give a container its network settings and its hostname. Pure. */
record NetworkFiles(List<String> hosts, String hostname, List<String> resolvConf) {
    /** Stands for the address of the container's host in the spec's hosts. */
    private static final String HOST_GATEWAY = "host-gateway";

    /** The address that Debian uses for a host's own name if it belongs to no interface. */
    private static final String OWN_ADDRESS = "127.0.1.1";

    NetworkFiles {
        hosts = List.copyOf(hosts);
        resolvConf = List.copyOf(resolvConf);
    }

    /** @param extra the spec's hosts */
    static NetworkFiles of(Sandbox sandbox, String hostname, List<String> extra) {
        var own = sandbox.egressAddress().orElse(OWN_ADDRESS);
        return new NetworkFiles(
                hosts(sandbox.hosts(), own, hostname, extra, Optional.of(sandbox.hostAddress())),
                hostname,
                sandbox.resolvConf());
    }

    /** For a container in its host's network, with the lines of the host's files. */
    static NetworkFiles ofHost(List<String> hosts, List<String> resolvConf, String hostname, List<String> extra) {
        return new NetworkFiles(
                hosts(hosts, OWN_ADDRESS, hostname, extra, Optional.of("127.0.0.1")), hostname, resolvConf);
    }

    /** The host's resolv.conf, in which the spec's servers, domains and options replace those of the host. */
    static List<String> overridden(List<String> resolvConf, DnsConfig dns) {
        var own = new ArrayList<String>();
        dns.getNameserversList().forEach(server -> own.add("nameserver " + server));
        if (dns.getSearchCount() > 0) {
            own.add("search " + String.join(" ", dns.getSearchList()));
        }
        dns.getOptionsList().forEach(option -> own.add("options " + option));
        var lines = new ArrayList<>(resolvConf);
        own.forEach(line -> lines.removeIf(old -> old.startsWith(line.substring(0, line.indexOf(' ')))));
        lines.addAll(own);
        return lines;
    }

    static NetworkFiles withoutNetwork(String hostname, List<String> extra) {
        return new NetworkFiles(
                hosts(List.of("127.0.0.1 localhost"), OWN_ADDRESS, hostname, extra, Optional.empty()),
                hostname,
                List.of());
    }

    /** Programs look up their own hostname, and many exit if it cannot be resolved. */
    private static List<String> hosts(
            List<String> known, String own, String hostname, List<String> extra, Optional<String> hostAddress) {
        var lines = new ArrayList<>(known);
        if (known.stream().noneMatch(line -> names(line, hostname))) {
            lines.add(own + "\t" + hostname);
        }
        extra.forEach(entry -> lines.add(withHostAddress(entry, hostAddress)));
        return lines;
    }

    private static boolean names(String line, String hostname) {
        var words = List.of(line.replaceFirst("#.*", "").strip().split("\\s+"));
        return words.subList(1, words.size()).contains(hostname);
    }

    private static String withHostAddress(String entry, Optional<String> address) {
        if (!entry.matches(HOST_GATEWAY + "\\s.*")) {
            return entry;
        }
        var known = address.orElseThrow(() ->
                TaskFailure.fatal("extra host \"" + entry + "\": a container without a network cannot reach its host"));
        return known + entry.substring(HOST_GATEWAY.length());
    }

    /** The same files, in which the hostname is also known with this domain, unless that is empty. */
    NetworkFiles inDomain(String domain) {
        var own = "\t" + hostname;
        var lines = hosts.stream()
                .map(line -> line.endsWith(own) && !domain.isEmpty() ? line + "." + domain + " " + hostname : line)
                .toList();
        return new NetworkFiles(lines, hostname, resolvConf);
    }

    /** Lines by the name of the file below /etc. */
    Map<String, List<String>> byName() {
        return Map.of("hosts", hosts, "hostname", List.of(hostname), "resolv.conf", resolvConf);
    }
}
