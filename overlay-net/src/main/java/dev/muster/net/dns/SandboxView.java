package dev.muster.net.dns;

import dev.muster.net.plan.Ipv4;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The resolver's settings for one container.
 *
 * @param id the id of its task, if it has one
 * @param netns the namespace from which its own servers are asked
 * @param networks ids of the networks it is on, in order: the first that knows a name answers
 * @param aliases names of this container that the managers' tables may not have, in lower case
 * @param links the names that its own aliases of other containers stand for, all in lower case
 * @param forwards whether other names are looked up outside; on internal networks alone they are not
 * @param completes whether the container was told to try short names with its search list first; bare short names are
 *     then not looked up outside
 * @param servers asked instead of the host's; may be empty
 */
public record SandboxView(
        String id,
        Path netns,
        List<String> networks,
        Map<String, List<Ipv4>> aliases,
        Map<String, String> links,
        boolean forwards,
        boolean completes,
        List<InetAddress> servers) {}
