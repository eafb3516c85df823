package dev.muster.bench;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * HTTP clients that count failed requests: {@code LoadMain NAME STOP-FILE MIN-REQUESTS new|both PORT HOST…}. Each
 * host has a client that opens a connection for each request, and with "both" one that keeps its connection. They end
 * when the file exists and enough requests are done.
 */
public final class LoadMain {
    private static final int TIMEOUT_MILLIS = 20_000;
    private static final long LATE_MILLIS = 900;
    private static final byte[] REQUEST = "HEAD / HTTP/1.1\r\nHost: bench\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong late = new AtomicLong();
    private final AtomicLong reopened = new AtomicLong();
    private final AtomicLong longest = new AtomicLong();
    private final CountDownLatch over = new CountDownLatch(1);

    private LoadMain() {}

    public static void main(String[] args) throws InterruptedException {
        var load = new LoadMain();
        var clients = new ArrayList<Thread>();
        for (var host : List.of(args).subList(5, args.length)) {
            var address = new InetSocketAddress(host, Integer.parseInt(args[4]));
            for (boolean keeps : args[3].equals("both") ? List.of(false, true) : List.of(false)) {
                clients.add(Thread.ofPlatform().start(() -> load.new Client(address, keeps).run()));
            }
        }
        while (load.continuesAfter(200)) {
            if (Files.exists(Path.of(args[1]))
                    && (load.requests.get() >= Long.parseLong(args[2]) || load.failed.get() > 0)) {
                load.over.countDown();
            }
        }
        for (var client : clients) {
            client.join();
        }
        System.out.printf("%s.failed\t%s\trequests\tof %s%n", args[0], load.failed, load.requests);
        System.out.printf("%s.late\t%s\trequests\tlater than %d ms%n", args[0], load.late, LATE_MILLIS);
        System.out.printf("%s.longest\t%s\tms\t%n", args[0], load.longest);
        System.out.printf(
                "%s.reopened\t%s\tconnections\tkept ones that their server had closed%n", args[0], load.reopened);
    }

    /** Waits, and returns false as soon as the run is over. */
    private boolean continuesAfter(long millis) {
        try {
            return !over.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private final class Client {
        private final InetSocketAddress address;
        private final boolean keeps;
        private Socket socket = new Socket();

        private Client(InetSocketAddress address, boolean keeps) {
            this.address = address;
            this.keeps = keeps;
        }

        private void run() {
            do {
                long start = System.nanoTime();
                try {
                    request();
                } catch (IOException e) {
                    failed.incrementAndGet();
                    System.err.println(Instant.now() + " " + address + (keeps ? ", kept: " : ", new: ") + e);
                }
                long millis = (System.nanoTime() - start) / 1_000_000;
                requests.incrementAndGet();
                longest.accumulateAndGet(millis, Math::max);
                if (millis > LATE_MILLIS) {
                    late.incrementAndGet();
                    System.err.println(Instant.now() + " " + address + ": " + millis + " ms");
                }
            } while (continuesAfter(keeps ? 4 : 12));
        }

        /** A server that ends closes its idle connections. Like every HTTP client, this one opens another then (RFC 9112, 9.3.1). */
        private void request() throws IOException {
            if (keeps && socket.isConnected()) {
                try {
                    exchange();
                    return;
                } catch (SocketException _) {
                    reopened.incrementAndGet();
                }
            }
            socket.close();
            socket = new Socket();
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(address, TIMEOUT_MILLIS);
            exchange();
        }

        private void exchange() throws IOException {
            socket.getOutputStream().write(REQUEST);
            var piece = new byte[1024];
            var answer = "";
            while (!answer.endsWith("\r\n\r\n")) {
                int length = socket.getInputStream().read(piece);
                if (length < 0) {
                    throw answer.isEmpty() ? new SocketException("closed without an answer") : new EOFException(answer);
                }
                answer += new String(piece, 0, length, StandardCharsets.US_ASCII);
            }
            if (!answer.startsWith("HTTP/1.1 200")) {
                throw new IOException(answer);
            }
        }
    }
}
