package dev.muster.manager.control.log;

import dev.muster.api.ControlGrpc;
import dev.muster.api.ServiceLogsRequest;
import dev.muster.api.ServiceLogsResponse;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.rpc.Responses;
import dev.muster.rpc.RpcCode;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** {@link Logs} over gRPC, for managers that do not lead: agents send their logs to the leader. */
public final class LogsEndpoint extends ControlGrpc.ControlImplBase {
    private final Logs logs;

    public LogsEndpoint(Logs logs) {
        this.logs = logs;
    }

    @Override
    public void serviceLogs(ServiceLogsRequest request, StreamObserver<ServiceLogsResponse> responses) {
        var call = (ServerCallStreamObserver<ServiceLogsResponse>) responses;
        var sink = new PacedSink(call);
        // The reader blocks while it follows the logs, so it must not occupy the thread that runs the call's callbacks.
        var reader = Thread.ofVirtual().name("service-logs").unstarted(() -> read(request, sink, call));
        call.setOnReadyHandler(sink::wake);
        call.setOnCancelHandler(reader::interrupt);
        reader.start();
    }

    private void read(ServiceLogsRequest request, PacedSink sink, ServerCallStreamObserver<ServiceLogsResponse> call) {
        try {
            logs.read(request, sink);
            call.onCompleted();
        } catch (ControlFailure e) {
            call.onError(status(e));
        } catch (IOException e) {
            call.onError(Status.CANCELLED.withDescription(e.getMessage()).asRuntimeException());
        }
    }

    /** Before each message, waits until the connection is ready for more. */
    private static final class PacedSink implements Responses<ServiceLogsResponse> {
        private final ServerCallStreamObserver<ServiceLogsResponse> responses;
        private final ReentrantLock lock = new ReentrantLock();
        private final Condition changed = lock.newCondition();

        PacedSink(ServerCallStreamObserver<ServiceLogsResponse> responses) {
            this.responses = responses;
        }

        @Override
        public void send(ServiceLogsResponse response) throws IOException {
            lock.lock();
            try {
                while (!responses.isReady() && !responses.isCancelled()) {
                    changed.await();
                }
                if (responses.isCancelled()) {
                    throw new IOException("the reader has gone");
                }
                responses.onNext(response);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while sending logs");
            } finally {
                lock.unlock();
            }
        }

        private void wake() {
            lock.lock();
            try {
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    private static StatusRuntimeException status(ControlFailure failure) {
        return Status.fromCode(code(failure.code()))
                .withDescription(failure.text())
                .asRuntimeException();
    }

    private static Status.Code code(RpcCode code) {
        return code == RpcCode.CANCELED ? Status.Code.CANCELLED : Status.Code.valueOf(code.name());
    }
}
