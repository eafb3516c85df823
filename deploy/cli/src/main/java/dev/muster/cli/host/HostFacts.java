package dev.muster.cli.host;

import dev.muster.api.NodeInfoResponse;
import java.util.List;
import java.util.Optional;

/**
 * What is known about a host.
 *
 * @param lines the output of {@code inspect.sh}
 * @param daemon the answer of its daemon; empty if there is none
 */
record HostFacts(List<String> lines, Optional<NodeInfoResponse> daemon) {

    /** An IPv4 address, and the name of its interface. */
    record Address(String ip, String link) {
        @Override
        public String toString() {
            return ip + " on " + link;
        }
    }

    String name() {
        return daemon.map(NodeInfoResponse::getHostname).or(() -> first("name")).orElse("");
    }

    /** Such as "Debian 13". */
    String system() {
        return first("system").orElse("Linux");
    }

    /** In Debian's words, if the host has dpkg. */
    String architecture() {
        return first("architecture").orElse("");
    }

    boolean has(String what) {
        return all("has").contains(what);
    }

    /** The version of the package {@code muster}, even if its installation is not finished. */
    Optional<PackageVersion> installed() {
        return first("muster").map(PackageVersion::new);
    }

    boolean hasDockerPackage() {
        return first("muster-docker").isPresent();
    }

    List<Address> addresses() {
        return all("address").stream()
                .map(text -> text.split(" ", 2))
                .map(words -> new Address(words[0], words[words.length - 1]))
                .toList();
    }

    boolean hasAddress(String ip) {
        return addresses().stream().anyMatch(address -> address.ip().equals(ip));
    }

    /** The address from which the host reaches the manager. */
    Optional<String> source() {
        return first("source");
    }

    private Optional<String> first(String key) {
        return all(key).stream().findFirst();
    }

    private List<String> all(String key) {
        return lines.stream()
                .filter(line -> line.startsWith(key + "="))
                .map(line -> line.substring(key.length() + 1))
                .toList();
    }
}
