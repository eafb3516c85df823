package dev.muster.manager.image.shared;

import dev.muster.api.BlobChunk;
import dev.muster.api.BlobsGrpc;
import dev.muster.api.CopyBlobRequest;
import dev.muster.api.CopyBlobResponse;
import dev.muster.api.Kind;
import dev.muster.api.NodeRole;
import dev.muster.api.ReadBlobRequest;
import dev.muster.blob.BlobService;
import dev.muster.blob.BlobStore;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.proposal.Proposer;
import dev.muster.manager.state.proposal.ReadFailedException;
import dev.muster.manager.state.write.Writer;
import dev.muster.pki.PeerIdentity;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Function;

/** One manager's store of shared images, with the thread that keeps it in step with the state. Any thread. */
public final class ImageStore implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(ImageStore.class.getName());

    /** Stays free, so that images never fill the disk of Raft's log. */
    public static final long RESERVE_BYTES = 2L << 30;

    /** A prune gives up the shares that sent nothing for so long. A client may be compressing a layer until then. */
    private static final Duration PRUNE_IDLE = Duration.ofMinutes(5);

    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration CLOSE = Duration.ofSeconds(5);

    private final String nodeId;
    private final BlobStore store;
    private final ClusterStates states;
    private final Writer writer;
    private final ImageFiles files;
    private final IncomingCopies incoming;
    private final OutgoingCopies outgoing;
    private final Uploads uploads;
    private final ImageCopier copier;

    /** A platform thread, because it hashes gigabytes. */
    private final Thread thread =
            Thread.ofPlatform().daemon().name("image-store").unstarted(this::run);

    private volatile boolean closed;

    /** @param connect opens a channel to the manager at HOST:PORT */
    public ImageStore(
            String nodeId,
            BlobStore store,
            Proposer proposer,
            ClusterStates states,
            Function<String, ManagedChannel> connect,
            InstantSource clock) {
        this.nodeId = nodeId;
        this.store = store;
        this.states = states;
        this.writer = new Writer(proposer, states, clock);
        this.files = new ImageFiles(store, writer, clock);
        this.incoming = new IncomingCopies(store, files);
        this.outgoing = new OutgoingCopies(nodeId, files, states, connect);
        this.uploads = new Uploads(store, files, incoming, outgoing, clock);
        this.copier = new ImageCopier(nodeId, store, files, uploads, writer, connect, clock);
    }

    public String nodeId() {
        return nodeId;
    }

    public ImageFiles files() {
        return files;
    }

    public Uploads uploads() {
        return uploads;
    }

    /** Gives managers every blob, and a worker those of its own tasks. Takes copies from managers. */
    public BindableService service() {
        var reads = new BlobService(store, (caller, request) -> {
            try {
                // A follower may not know yet of a task that the leader has assigned.
                return mayRead(writer.current(), caller.node(), request.getDigest())
                        || mayRead(writer.read(), caller.node(), request.getDigest());
            } catch (ReadFailedException _) {
                return false;
            }
        });
        return new BlobsGrpc.BlobsImplBase() {
            @Override
            public void read(ReadBlobRequest request, StreamObserver<BlobChunk> responses) {
                reads.read(request, responses);
            }

            @Override
            public StreamObserver<CopyBlobRequest> copy(StreamObserver<CopyBlobResponse> responses) {
                return incoming.receive(responses);
            }
        };
    }

    private static boolean mayRead(ClusterState state, PeerIdentity peer, String digest) {
        return (peer.role() == NodeRole.ROLE_MANAGER && state.managers().containsKey(peer.nodeId()))
                || SharedImages.neededOn(state, peer.nodeId()).stream()
                        .flatMap(image -> image.getBlobsList().stream())
                        .anyMatch(blob -> blob.getDigest().equals(digest));
    }

    /** Removes now the files that nothing needs. */
    public void prune() throws IOException {
        uploads.closeIdle();
        files.sweep(PRUNE_IDLE);
    }

    /** The message of a file system's exception is often only a path. */
    public static String reason(Exception e) {
        return e instanceof FileSystemException || e.getMessage() == null ? e.toString() : e.getMessage();
    }

    public void start() {
        thread.start();
    }

    @SuppressWarnings("ReferenceEquality") // States share a table until one of its objects changes.
    private void run() {
        var logged = "";
        try {
            while (!closed) {
                var seen = states.current();
                var pause = INTERVAL;
                try {
                    pass();
                    logged = "";
                } catch (ReadFailedException _) {
                    pause = RETRY;
                } catch (IOException | RuntimeException e) {
                    pause = RETRY;
                    if (!closed && !reason(e).equals(logged)) {
                        logged = reason(e);
                        LOG.log(System.Logger.Level.WARNING, "cannot update the files of shared images: {0}", logged);
                    }
                }
                var _ = states.await(
                        state -> closed
                                || state.objects(Kind.KIND_SHARED_IMAGE) != seen.objects(Kind.KIND_SHARED_IMAGE)
                                || state.managers().containsKey(nodeId)
                                        != seen.managers().containsKey(nodeId),
                        pause);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Removes first, because a copy may need the space. */
    synchronized void pass() throws IOException, InterruptedException {
        try {
            uploads.closeIdle();
            files.sweep(ImageFiles.ABANDONED);
        } finally {
            copier.pass();
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        outgoing.close();
        try {
            uploads.closeAll();
            incoming.closeAll();
            thread.join(CLOSE.toMillis());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot close an upload: {0}", reason(e));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
