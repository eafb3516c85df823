package dev.muster.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The resources of containers on a host, by kind: processes, mounts, namespaces, links, rules, cgroups, files. A node's
 * own resources count the same with and without containers. The exception is the bridge that leads out of the host: it
 * is created with the first container and stays.
 */
public record HostContents(Map<String, List<String>> items) {
    private static final String LOOK = """
        kind() { echo "$1"; sed -n "/./s/^/$1 /p"; }
        pgrep -af '[c]ontainerd-shim-runc' | kind shims
        ctr -a /run/muster/containerd.sock -n muster containers ls -q | kind containers
        ctr -a /run/muster/containerd.sock -n muster snapshots ls | awk '$3 == "Active"' | kind writable-snapshots
        grep -E ' (overlay|tmpfs) .*(muster|containerd)' /proc/self/mounts | kind mounts
        find /run/muster/network/netns -type f | kind namespaces
        find /run/muster/secrets -mindepth 1 | kind secrets
        ip -br link | grep -v '^mu-egress' | kind links
        nft list ruleset | kind nftables-lines
        for network in /run/muster/network/netns/net-*; do
            nsenter --net="$network" sh -c 'ip -br link; nft list ruleset'
        done 2>/dev/null | kind in-networks
        # Where a host hides the unified hierarchy, crun leaves plain directories.
        find /sys/fs/cgroup -type d -path '*/GROUP/containers/*' ! -fstype tmpfs | kind cgroups
        """;

    /** Looks at a host. */
    public static HostContents of(TestCluster cluster, int host) {
        Map<String, List<String>> items = new TreeMap<>();
        var look = LOOK.replace("GROUP", cluster.variable("MUSTER_NODE_" + host + "_CGROUP"));
        for (var line : cluster.type(host, look).lines()) {
            String[] words = line.split(" ", 2);
            var ofKind = items.computeIfAbsent(words[0], _ -> new ArrayList<>());
            if (words.length > 1) {
                ofKind.add(words[1].strip());
            }
        }
        return new HostContents(items);
    }

    /** The kinds of which this has more than the other contents. */
    public Set<String> moreThan(HostContents other) {
        Set<String> kinds = new TreeSet<>(items.keySet());
        kinds.removeIf(kind -> ofKind(kind).size() <= other.ofKind(kind).size());
        return kinds;
    }

    /** A line for each kind of which this has more or fewer than the earlier contents, with the items that differ. */
    public List<String> changesSince(HostContents earlier) {
        return items.keySet().stream()
                .filter(kind -> ofKind(kind).size() != earlier.ofKind(kind).size())
                .map(kind -> kind + ": new " + notIn(earlier, kind) + ", gone " + earlier.notIn(this, kind))
                .toList();
    }

    private List<String> notIn(HostContents other, String kind) {
        var rest = new ArrayList<>(ofKind(kind));
        other.ofKind(kind).forEach(rest::remove);
        return rest;
    }

    private List<String> ofKind(String kind) {
        return items.getOrDefault(kind, List.of());
    }
}
