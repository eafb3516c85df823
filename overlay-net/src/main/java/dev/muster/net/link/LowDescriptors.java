package dev.muster.net.link;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Gets libnftables a socket whose number is below 1024. The library waits with select(2), and aborts the process if the
 * number is higher, as it is in a daemon with many containers or connections. The kernel always gives out the lowest
 * free number, so this class holds some low numbers in reserve, and frees one just before the library needs it.
 */
public final class LowDescriptors {
    private static final int SELECT_LIMIT = 1024;

    /** Each network of a node keeps one, so a node that is past the limit can join this many more. */
    private static final int RESERVE = 128;

    private static final int ATTEMPTS = 20;
    private static final Deque<Integer> SPARE = new ArrayDeque<>();

    private LowDescriptors() {}

    /** Calls {@code open}, which opens one netfilter socket, until that socket has a low number. Empty if none is left. */
    public static synchronized <T> Optional<T> withNetfilterSocket(Supplier<T> open, Consumer<T> close) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            refill();
            var number = takeFree().or(() -> Optional.ofNullable(SPARE.poll()));
            if (number.isEmpty()) {
                break;
            }
            Libc.close(number.get());
            var opened = open.get();
            // Another thread may have taken the number first.
            if (NetlinkSocket.isNetfilter(number.get())) {
                return Optional.of(opened);
            }
            close.accept(opened);
        }
        return Optional.empty();
    }

    /** For every other netfilter socket, which could otherwise be taken for the library's. */
    static synchronized <T> T exclusively(Supplier<T> open) {
        return open.get();
    }

    /** Takes free low numbers into the reserve, before something else takes them for a long time. */
    public static synchronized void refill() {
        boolean found = true;
        while (found && SPARE.size() < RESERVE) {
            found = takeFree().map(SPARE::add).isPresent();
        }
    }

    private static Optional<Integer> takeFree() {
        int number = Libc.open("/dev/null");
        if (number < SELECT_LIMIT) {
            return Optional.of(number);
        }
        Libc.close(number);
        return Optional.empty();
    }
}
