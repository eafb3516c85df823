package dev.muster.worker.agent;

import dev.muster.api.PortProbeSpec;
import dev.muster.api.PortReport;
import dev.muster.net.preflight.PortProbe;
import dev.muster.rpc.RpcCode;
import dev.muster.rpc.RpcFailure;
import java.util.List;
import java.util.concurrent.Semaphore;

/** This node's side of the port checks of new hosts. Any thread. */
final class PortAnswers {
    /** Each check has two chains, which every packet for this host passes. */
    private static final int MAX = 32;

    private final Semaphore permits = new Semaphore(MAX);

    PortReport probe(PortProbeSpec spec) {
        if (!permits.tryAcquire()) {
            throw new RpcFailure(RpcCode.RESOURCE_EXHAUSTED, "the node is already running " + MAX + " port checks");
        }
        try (var probe = PortProbe.open(spec, List.of())) {
            return probe.finish();
        } finally {
            permits.release();
        }
    }
}
