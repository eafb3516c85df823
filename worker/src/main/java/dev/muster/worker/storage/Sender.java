package dev.muster.worker.storage;

import dev.muster.api.StorageWork;
import dev.muster.api.TransferFrame;
import dev.muster.api.TransferGrpc;
import dev.muster.api.TransferPass;
import dev.muster.api.TransferRequest;
import dev.muster.api.WorkVolume;
import dev.muster.host.RunningProgram;
import dev.muster.host.SearchPath;
import dev.muster.host.StateLock;
import dev.muster.host.Tool;
import dev.muster.pki.Caller;
import dev.muster.rpc.Conversation;
import dev.muster.wire.GrpcConversation;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;

/** Does {@link SendWork}: answers the requests of the peer that a work names, and of nobody else. Thread-safe. */
final class Sender extends TransferGrpc.TransferImplBase {
    private static final Logger LOG = System.getLogger(Sender.class.getName());

    private final StorageLayout layout;
    private final VolumeReader reader;
    private final Clones clones;
    private final VolumeUsers users;
    private final VolumeGenerations generations;
    private final Map<String, Offer> offers = new ConcurrentHashMap<>();

    Sender(StorageLayout layout, VolumeReader reader, Clones clones, VolumeUsers users, VolumeGenerations generations) {
        this.generations = generations;
        this.layout = layout;
        this.reader = reader;
        this.clones = clones;
        this.users = users;
    }

    /** Serves the work's peer until this thread is interrupted. */
    void serve(StorageWork work, TransferServer server) throws InterruptedException {
        Tool.RSYNC.require(SearchPath.ofProcess());
        var offer = new Offer(work, server);
        offers.put(work.getOperationId(), offer);
        try (var _ = server.open()) {
            new CountDownLatch(1).await();
        } finally {
            offers.remove(work.getOperationId(), offer);
            offer.withdraw();
        }
    }

    @Override
    public StreamObserver<TransferFrame> read(StreamObserver<TransferFrame> responses) {
        var caller = Caller.current();
        var peer = caller.node().nodeId();
        GrpcConversation<TransferFrame, TransferFrame> call = GrpcConversation.serve(responses);
        Thread.ofVirtual().name("transfer").start(() -> {
            try {
                var request = call.next()
                        .orElseThrow(() -> new IOException("no request"))
                        .getRequest();
                var offer = offers.get(request.getOperationId());
                if (offer == null
                        || !offer.work.getSend().getPeerId().equals(peer)
                        || !offer.accept(request, call, caller)) {
                    answer(
                            call,
                            TransferFrame.newBuilder()
                                    .setRetry(true)
                                    .setError("it has not been told to send to this node"));
                }
            } catch (IOException e) {
                call.close();
            }
        });
        return call.requests();
    }

    private static void answer(Conversation<TransferFrame, TransferFrame> call, TransferFrame.Builder frame) {
        try (call) {
            call.send(frame.build());
            call.end();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the peer has disconnected: {0}", e.getMessage());
        }
    }

    private static TransferFrame news(TransferFrame.Socket socket) {
        return TransferFrame.newBuilder().setSocket(socket).build();
    }

    /** Returns when the daemon's data have ended, or the call has. The call is closed then. */
    private static void relay(
            Conversation<TransferFrame, TransferFrame> call,
            BlockingSocket socket,
            TlsStream stream,
            RunningProgram daemon,
            String peerId)
            throws InterruptedException {
        try (call) {
            Thread.ofVirtual().name("rsync-watch").start(() -> {
                try {
                    var _ = call.next();
                } catch (IOException e) {
                    LOG.log(Level.DEBUG, "the call has ended: {0}", e.getMessage());
                } finally {
                    socket.close();
                    daemon.close();
                }
            });
            call.send(news(TransferFrame.Socket.ARRIVED));
            stream.handshake(peerId);
            Thread.ofPlatform().daemon().name("rsync-up").start(() -> {
                try (var input = daemon.input()) {
                    stream.receive(input);
                } catch (IOException e) {
                    LOG.log(Level.DEBUG, "the peer sends no more: {0}", e.getMessage());
                }
            });
            stream.send(daemon.output());
            var _ = daemon.await();
            call.end();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the peer has disconnected: {0}", e.getMessage());
        }
    }

    /** One work, with the threads that answer for it. */
    private final class Offer {
        final StorageWork work;
        private final TransferServer server;
        private final List<String> names;
        private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().daemon().name("transfer").factory());
        private final Set<Conversation<TransferFrame, TransferFrame>> calls = ConcurrentHashMap.newKeySet();
        private final StateLock beginning = new StateLock();
        /** Keeps containers from starting, from the last pass on. */
        private volatile Optional<StateLock.Held> hold = Optional.empty();
        /** False after a restart of this daemon, which has lost the hold and the clone's state. */
        private volatile boolean passStarted;

        /** False once a socket has not arrived, so that only one request waits for that. */
        private volatile boolean socketsArrive = true;

        Offer(StorageWork work, TransferServer server) {
            this.work = work;
            this.server = server;
            this.names = work.getVolumesList().stream().map(WorkVolume::getName).toList();
        }

        /** False if the work has ended. */
        boolean accept(TransferRequest request, Conversation<TransferFrame, TransferFrame> call, Caller caller) {
            calls.add(call);
            try {
                threads.execute(() -> handle(request, call, caller));
                return true;
            } catch (RejectedExecutionException e) {
                return false;
            }
        }

        private void handle(TransferRequest request, Conversation<TransferFrame, TransferFrame> call, Caller caller) {
            var frame = TransferFrame.newBuilder();
            try {
                if (request.getKind() == TransferRequest.Kind.BEGIN) {
                    answer(call, frame.setPass(begin(request.getLast())));
                } else if (!names.contains(request.getVolume())) {
                    answer(call, frame.setError("volume " + request.getVolume() + " is not part of the operation"));
                } else if (!passStarted) {
                    answer(call, frame.setRetry(true).setError("its daemon has restarted"));
                } else if (!sendOverSocket(request, call, caller)) {
                    Conversation.join(call, reader.open(request, work.getSend().getClone()));
                }
            } catch (IOException | InterruptedException | RuntimeException e) {
                answer(call, frame.setRetry(threads.isShutdown()).setError(WorkFailure.message(e)));
            } finally {
                calls.remove(call);
            }
        }

        /** False if the data have to go in frames. */
        private boolean sendOverSocket(
                TransferRequest request, Conversation<TransferFrame, TransferFrame> call, Caller caller)
                throws IOException, InterruptedException {
            if (request.getKind() != TransferRequest.Kind.RSYNC || request.getSocketPort() == 0 || !socketsArrive) {
                return false;
            }
            var from = new InetSocketAddress(caller.address(), request.getSocketPort());
            var arrived = server.sockets().await(from, () -> call.send(news(TransferFrame.Socket.EXPECTED)));
            if (arrived.isEmpty()) {
                socketsArrive = false;
                LOG.log(Level.INFO, "no connection has come from {0}: the copy takes a slower way", from);
                return false;
            }
            try (var socket = arrived.get();
                    var stream = new TlsStream(socket, server.settings().tls().server());
                    var daemon = reader.daemon(request, work.getSend().getClone())) {
                relay(call, socket, stream, daemon, work.getSend().getPeerId());
            }
            return true;
        }

        private TransferPass begin(boolean last) throws IOException, InterruptedException {
            try (var _ = beginning.holdInterruptibly()) {
                passStarted = false;
                generations.check(work);
                TransferPass pass;
                if (work.getSend().getClone()) {
                    pass = clones.pass(names.stream().collect(Collectors.toMap(name -> name, layout::clone)));
                    pass = generations.advance(work, pass);
                } else {
                    if (last && hold.isEmpty()) {
                        hold = Optional.of(
                                users.containers().node().volumes().holds().hold(names));
                    }
                    users.requireNone(names, !last);
                    pass = reader.begin(names, last);
                }
                passStarted = true;
                return pass;
            }
        }

        void withdraw() {
            threads.shutdownNow();
            calls.forEach(Conversation::close);
            threads.close();
            hold.ifPresent(StateLock.Held::close);
        }
    }
}
