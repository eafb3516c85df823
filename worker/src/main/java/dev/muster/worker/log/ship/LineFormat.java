package dev.muster.worker.log.ship;

import dev.muster.api.log.LogTarget;
import java.util.List;
import java.util.random.RandomGenerator;

/** Encodes one container's lines for one kind of server. One thread. */
interface LineFormat {

    /**
     * The encoded form of some lines.
     *
     * @param messages each is a datagram where the transport has datagrams
     * @param receipt text that the server's answer must contain; empty if there is no answer
     */
    record Batch(List<byte[]> messages, String receipt) {}

    Batch of(List<ShippedLine> lines);

    static LineFormat of(LogTarget target, LogOrigin origin, RandomGenerator random) {
        var transport = target.address().transport();
        return switch (target.format()) {
            case LogTarget.Syslog syslog -> new SyslogFormat(syslog, transport == LogTarget.Transport.TLS, origin);
            case LogTarget.Fluentd fluentd -> new FluentdFormat(fluentd, origin, random);
            case LogTarget.Gelf gelf -> new GelfFormat(gelf, transport == LogTarget.Transport.UDP, origin, random);
            case LogTarget.Journald _ -> new JournaldFormat(origin);
        };
    }
}
