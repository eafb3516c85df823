package dev.muster.worker.agent;

import dev.muster.api.BlobSource;
import dev.muster.api.FindSourceRequest;
import dev.muster.api.FindSourceResponse;
import dev.muster.api.LayerReport;
import dev.muster.api.ReportLayersRequest;
import dev.muster.pki.ManagerChannel;
import dev.muster.worker.image.ClusterImages;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The calls about shared images in one session. Thread-safe. */
record LayerCalls(ManagerLink link, ManagerLinks links, String sessionId) implements ClusterImages.Leader {
    private static final System.Logger LOG = System.getLogger(LayerCalls.class.getName());

    /** Twice as long as the leader waits for a free source. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @Override
    public Optional<FindSourceResponse> find(FindSourceRequest request) {
        try {
            var own = request.toBuilder().setSessionId(sessionId).build();
            return Optional.of(link.call(TIMEOUT, manager -> manager.findSource(own)));
        } catch (LinkFailure e) {
            LOG.log(System.Logger.Level.DEBUG, "no source for {0}: {1}", request.getDigest(), e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public void report(List<LayerReport> layers) {
        var request = ReportLayersRequest.newBuilder().setSessionId(sessionId).addAllLayers(layers);
        link.call(TIMEOUT, manager -> manager.reportLayers(request.build()));
    }

    @Override
    public ManagedChannel connect(BlobSource source) {
        return ManagerChannel.open(source.getAddress(), links.tls().peer(source.getNodeId()), links.loops());
    }
}
