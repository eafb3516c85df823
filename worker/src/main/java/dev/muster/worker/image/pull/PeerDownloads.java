package dev.muster.worker.image.pull;

import dev.muster.api.BlobSource;
import dev.muster.api.FindSourceRequest;
import dev.muster.api.ReadBlobRequest;
import dev.muster.blob.PeerInput;
import dev.muster.host.Sleep;
import dev.muster.worker.image.ClusterImages;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.PullProgress;
import dev.muster.worker.image.PullProgress.Phase;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Downloads the blobs of one pull from the nodes that the leader names. After a failure, the next node goes on where
 * the last has stopped. When none is left, the managers are tried again with more patience. Thread-safe.
 */
final class PeerDownloads implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(PeerDownloads.class.getName());
    private static final int ROUNDS = 3;

    // Both triple with each round.
    private static final Duration FIRST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(300);

    /** @param lasting whether there is no point in asking that node again */
    private record Failure(String reason, boolean lasting) {}

    private final ClusterImages cluster;
    private final String image;
    private final LongSupplier nanos;
    private final Map<String, ManagedChannel> channels = new ConcurrentHashMap<>();

    /** The nodes that could not be read, by id. The first round skips them, so that not every layer waits for them. */
    private final Map<String, Failure> unreachable = new ConcurrentHashMap<>();

    PeerDownloads(ClusterImages cluster, String image, LongSupplier nanos) {
        this.cluster = cluster;
        this.image = image;
        this.nanos = nanos;
    }

    /** Fills the target, and tells {@code onSource} the id of each node that it reads from. */
    void download(BlobTarget target, PullProgress progress, Consumer<String> onSource) throws InterruptedException {
        var blob = target.blob();
        var failed = new LinkedHashMap<String, Failure>();
        int round = 0;
        while (true) {
            var answer = cluster.find(FindSourceRequest.newBuilder()
                    .setImage(image)
                    .setDigest(blob.digest())
                    .addAllFailed(failed.keySet())
                    .build());
            var id = answer.response().getSource().getNodeId();
            int factor = Math.powExact(3, round);
            if (answer.response().getBusy()) {
                // The downloads ahead of this one end if they stall, so a place in the queue counts as progress.
                progress.layer(blob.digest(), Phase.DOWNLOADING, target.offset(), blob.size());
            } else if (id.isEmpty()) {
                giveUpIfHopeless(failed.values(), ++round);
                failed.values().removeIf(failure -> !failure.lasting());
                Sleep.interruptibly(FIRST_PAUSE.multipliedBy(factor));
                channels.values().forEach(ManagedChannel::resetConnectBackoff);
            } else {
                onSource.accept(id);
                var failure = round == 0 && unreachable.containsKey(id)
                        ? Optional.of(unreachable.get(id))
                        : read(answer, target, FIRST_TIMEOUT.multipliedBy(factor));
                if (failure.isEmpty()) {
                    return;
                }
                failed.put(id, failure.get());
            }
        }
    }

    private static void giveUpIfHopeless(Collection<Failure> failures, int rounds) {
        var reasons = failures.isEmpty()
                ? ""
                : failures.stream().map(Failure::reason).collect(Collectors.joining("; ", " (", ")"));
        if (failures.stream().allMatch(Failure::lasting)) {
            throw new ImageFailure(
                    Kind.NOT_FOUND,
                    "no manager has this shared image any more: share it again with `muster image share`" + reasons);
        }
        if (rounds == ROUNDS) {
            throw new ImageFailure(
                    Kind.UNREACHABLE,
                    "none of the managers that have this shared image could send it: check the managers, or"
                            + " share it again"
                            + reasons);
        }
    }

    private Optional<Failure> read(ClusterImages.Answer answer, BlobTarget target, Duration timeout)
            throws InterruptedException {
        var source = answer.response().getSource();
        var request = ReadBlobRequest.newBuilder()
                .setDigest(target.blob().digest())
                .setOffset(target.offset())
                .setTicket(source.getTicket())
                .build();
        try (var in = new PeerInput(
                channels.computeIfAbsent(
                        source.getNodeId(), _ -> answer.leader().connect(source)),
                request,
                target.blob().size(),
                timeout,
                nanos)) {
            if (target.take(in)) {
                unreachable.remove(source.getNodeId());
                return Optional.empty();
            }
        } catch (EOFException e) {
            return Optional.of(failure(source, String.valueOf(e.getMessage()), true));
        } catch (IOException | IllegalArgumentException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException("while downloading " + request.getDigest());
            }
            var failure = failure(source, String.valueOf(e.getMessage()), false);
            if (!isRefusal(e)) {
                unreachable.put(source.getNodeId(), failure);
            }
            return Optional.of(failure);
        }
        // The wrong bytes may be those of an earlier source.
        return request.getOffset() > 0
                ? read(answer, target, timeout)
                : Optional.of(failure(source, "its copy is damaged", true));
    }

    /** A manager refuses until it has heard of the task, and a worker once it has dropped that layer. */
    private static boolean isRefusal(Exception e) {
        return Status.fromThrowable(e).getCode() == Status.Code.PERMISSION_DENIED;
    }

    private Failure failure(BlobSource source, String reason, boolean lasting) {
        LOG.log(
                System.Logger.Level.INFO,
                "could not download shared image {0} from {1}: {2}",
                image,
                source.getAddress(),
                reason);
        boolean worker = !source.getTicket().isEmpty();
        return new Failure(source.getAddress() + ": " + reason, lasting || worker);
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
