package dev.muster.net.link;

import dev.muster.net.shortcut.ShortcutPrograms;
import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Puts the {@link ShortcutPrograms} on the ports of this node's networks. If the kernel refuses them, the log says so
 * once, and all packets cross the bridges. The programs go on working after {@link #close}, so a daemon that has
 * them switched off removes those that it finds.
 *
 * <p>Not thread-safe: the overlay calls it under its lock.
 */
public final class Shortcuts implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Shortcuts.class.getName());

    /** Takes 4 MB in the kernel. More flows displace the idle ones, which then cross the bridge again. */
    private static final int MAX_FLOWS = 32_768;

    /** Kernels before 6.7 leave packets that skip a veth pair out of the container's statistics. */
    private static final Pattern COUNTS_SKIPPED_PACKETS = Pattern.compile("(6\\.([7-9]|\\d\\d)|[7-9]\\.|\\d\\d).*");

    private final boolean intoPeer =
            COUNTS_SKIPPED_PACKETS.matcher(System.getProperty("os.version", "")).matches();

    private final boolean enabled;
    private @Nullable Maps maps;
    private boolean refused;

    private record Maps(int routes, int notes) {}

    public Shortcuts(boolean enabled) {
        this.enabled = enabled;
    }

    /**
     * Hooks a network's ports and attaches its programs, as far as they are missing.
     *
     * @param ports the indexes of all ports, including the tunnel
     * @param inherited whether an earlier daemon may have attached other programs
     * @return whether anything was missing
     */
    boolean repair(
            NetlinkSocket socket, OverlayBridge.Shape shape, int tunnel, Collection<Integer> ports, boolean inherited) {
        if (!enabled && inherited) {
            socket.execute(
                    PortHooks.hooked(socket).stream().map(PortHooks::unhook).toList());
        }
        return ifAvailable(() -> {
            var hooked = PortHooks.hooked(socket);
            var hooks = ports.stream()
                    .filter(port -> !hooked.contains(port))
                    .map(PortHooks::hook)
                    .toList();
            socket.execute(hooks);
            if (inherited
                    || !PortHooks.runs(socket, PortHooks.ENTERING)
                    || !PortHooks.runs(socket, PortHooks.LEAVING)) {
                var shared = maps();
                var programs = new ShortcutPrograms(
                        shape.vni(), tunnel, shared.routes, shared.notes, !shape.ingress(), intoPeer);
                attach(socket, PortHooks.LEAVING, "muster_leaving", programs.leaving());
                attach(socket, PortHooks.ENTERING, "muster_entering", programs.entering());
                return true;
            }
            return !hooks.isEmpty();
        });
    }

    /** Hooks a new port. */
    void hook(NetlinkSocket socket, int port) {
        ifAvailable(() -> {
            socket.execute(List.of(PortHooks.hook(port)));
            return true;
        });
    }

    private static void attach(NetlinkSocket socket, int block, String name, byte[] instructions) {
        int program = Bpf.program(name, instructions);
        try {
            socket.execute(PortHooks.run(block, program));
        } finally {
            Libc.close(program);
        }
    }

    private Maps maps() {
        if (maps == null) {
            int notes = Bpf.map(Bpf.ARRAY_PER_PROCESSOR, Integer.BYTES, ShortcutPrograms.NOTE_BYTES, 1);
            try {
                maps = new Maps(
                        Bpf.map(Bpf.LRU_HASH, ShortcutPrograms.FLOW_BYTES, ShortcutPrograms.ROUTE_BYTES, MAX_FLOWS),
                        notes);
            } catch (KernelException e) {
                Libc.close(notes);
                throw e;
            }
        }
        return maps;
    }

    /** After a refusal nothing more is tried, until the daemon starts again. */
    private boolean ifAvailable(BooleanSupplier step) {
        try {
            return enabled && !refused && step.getAsBoolean();
        } catch (KernelException e) {
            if (!e.temporary()) {
                refused = true;
                LOG.log(
                        System.Logger.Level.WARNING,
                        "TCP on overlay networks is about 10% slower, because the kernel rejects BPF programs on"
                                + " interfaces (modules sch_ingress and cls_bpf): "
                                + e.getMessage());
            }
            return false;
        }
    }

    @Override
    public void close() {
        if (maps != null) {
            Libc.close(maps.routes);
            Libc.close(maps.notes);
            maps = null;
        }
    }
}
