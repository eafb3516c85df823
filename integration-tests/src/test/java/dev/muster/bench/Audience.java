package dev.muster.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.StandardProtocolFamily;
import java.net.URLEncoder;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Many clients that follow a cluster's config events, each on its own connection. Records when each client receives the
 * event of a config.
 */
final class Audience implements AutoCloseable {
    private static final long MAX_SECONDS = 30;

    private final int number;
    private final Pattern named;
    private final LongSupplier nanoClock;
    private final List<SocketChannel> channels = new ArrayList<>();
    private final Map<String, BlockingQueue<Long>> heard = new ConcurrentHashMap<>();

    /** @param prefix the prefix of the names of the observed configs */
    Audience(Path socket, int number, String prefix, LongSupplier nanoClock) throws IOException {
        this.number = number;
        this.named = Pattern.compile("\"create\".*\"name\":\"(" + Pattern.quote(prefix) + "[0-9]+)\"");
        this.nanoClock = nanoClock;
        for (int i = 0; i < number; i++) {
            channels.add(SocketChannel.open(StandardProtocolFamily.UNIX));
            follow(channels.getLast(), socket);
        }
    }

    /** Returns when the answer has begun: from then on the client misses nothing. */
    private void follow(SocketChannel channel, Path socket) throws IOException {
        String filters = URLEncoder.encode("{\"type\":{\"config\":true}}", UTF_8);
        String request = "GET /events?filters=" + filters + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
        channel.connect(UnixDomainSocketAddress.of(socket));
        channel.write(ByteBuffer.wrap(request.getBytes(UTF_8)));
        var lines = new BufferedReader(new InputStreamReader(Channels.newInputStream(channel), UTF_8));
        String status = lines.readLine();
        if (status == null || !status.contains(" 200 ")) {
            throw new IOException("no events: " + status);
        }
        Thread.ofPlatform().daemon().start(() -> listen(lines));
    }

    private void listen(BufferedReader lines) {
        try {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                Matcher event = named.matcher(line);
                if (event.find()) {
                    queue(event.group(1)).add(nanoClock.getAsLong());
                }
            }
        } catch (IOException _) {
            // The connection was closed: the benchmark is over.
        }
    }

    private BlockingQueue<Long> queue(String config) {
        return heard.computeIfAbsent(config, _ -> new LinkedBlockingQueue<>());
    }

    /** When each client heard that this config was made. */
    List<Long> heard(String config) throws IOException, InterruptedException {
        List<Long> times = new ArrayList<>();
        while (times.size() < number) {
            Long time = queue(config).poll(MAX_SECONDS, TimeUnit.SECONDS);
            if (time == null) {
                throw new IOException("only " + times.size() + " of " + number + " clients heard of " + config);
            }
            times.add(time);
        }
        return times;
    }

    @Override
    public void close() throws IOException {
        for (SocketChannel channel : channels) {
            channel.close();
        }
    }
}
