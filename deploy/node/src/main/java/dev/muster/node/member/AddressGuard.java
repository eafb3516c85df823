package dev.muster.node.member;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.muster.host.AtomicFiles;
import dev.muster.net.link.AddressProbe;
import dev.muster.net.link.KernelException;
import dev.muster.net.plan.Ipv4;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tells a clone from its original when both have the node's address. A file lists the MAC addresses with which the node
 * has run, the latest first. A clone inherits the file, but not the MAC address. Any thread.
 */
public final class AddressGuard {
    private static final System.Logger LOG = System.getLogger(AddressGuard.class.getName());
    private static final String FILE = "mac-addresses";
    private static final int MAX_NOTED = 16;

    /** The link with the node's address, and a probe for the MAC addresses of other hosts that have it. */
    record Link(String mac, Supplier<Set<String>> others) {}

    private final Path file;
    private final Supplier<Optional<Link>> link;
    private volatile String original = "";
    private volatile String failure = "";

    AddressGuard(Path dataDir, Supplier<Optional<Link>> link) {
        this.file = dataDir.resolve(FILE);
        this.link = link;
    }

    static AddressGuard of(Path dataDir, Membership membership) {
        var address = Ipv4.parse(Memberships.advertisedHost(membership));
        return new AddressGuard(
                dataDir, () -> AddressProbe.of(address).map(probe -> new Link(probe.mac(), probe::others)));
    }

    /** For the start of the daemon, before the networks send anything. */
    public static boolean isClone(Path dataDir) {
        return new MembershipFile(dataDir)
                .load()
                .map(known -> of(dataDir, known).isClone())
                .orElse(false);
    }

    /** Probes only if the MAC address has changed. */
    boolean isClone() {
        var _ = look(false);
        return !original.isEmpty();
    }

    /** The original's MAC address; empty unless this host is known to be a clone, which it then remains. Does not block. */
    String original() {
        return original;
    }

    /** Probes, and returns the MAC address of another host with the node's address. */
    Optional<String> probe() {
        return look(true);
    }

    private Optional<String> look(boolean always) {
        try {
            var own = original.isEmpty() ? link.get() : Optional.<Link>empty();
            if (own.isEmpty() || !(always || isNew(own.get().mac(), noted()))) {
                return Optional.empty();
            }
            return judge(own.get().mac(), own.get().others().get());
        } catch (KernelException | IOException e) {
            if (!failure.equals(e.toString())) {
                failure = e.toString();
                LOG.log(
                        System.Logger.Level.WARNING,
                        "cannot look for a clone with this node''s address: {0}",
                        e.getMessage());
            }
            return Optional.empty();
        }
    }

    private static boolean isNew(String mac, List<String> noted) {
        return !noted.isEmpty() && !noted.getFirst().equals(mac);
    }

    private synchronized Optional<String> judge(String own, Set<String> others) throws IOException {
        var noted = noted();
        var former = noted.stream().filter(mac -> !mac.equals(own)).toList();
        var earlier = others.stream()
                .filter(mac -> isNew(own, noted) || former.contains(mac))
                .findFirst();
        earlier.ifPresent(mac -> original = mac);
        // A clone withdraws its own address, so that its next start begins with a probe.
        var next = original.isEmpty()
                ? Stream.concat(Stream.of(own), former.stream())
                        .limit(MAX_NOTED)
                        .toList()
                : former;
        if (!next.equals(noted)) {
            AtomicFiles.replace(file, String.join("\n", next).getBytes(US_ASCII));
        }
        return others.stream().findFirst();
    }

    private List<String> noted() throws IOException {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    /** For a host that leaves its cluster. */
    static void forget(Path dataDir) {
        try {
            Files.deleteIfExists(dataDir.resolve(FILE));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + dataDir.resolve(FILE) + ": " + e.getMessage(), e);
        }
    }
}
