package dev.muster.manager.consensus.peer;

import dev.muster.api.ReadIndexRequest;
import dev.muster.api.ReadIndexResponse;
import dev.muster.api.ReadsGrpc;
import dev.muster.api.TermRequest;
import dev.muster.api.TermResponse;
import dev.muster.manager.state.proposal.ReadFailedException;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;

/** Serves the questions that other managers ask before they read: see {@link LinearizableReads}. */
public final class ReadsEndpoint extends ReadsGrpc.ReadsImplBase {
    private final ReadLog log;
    private final LinearizableReads reads;

    /** @param reads this manager's reads */
    public ReadsEndpoint(ReadLog log, LinearizableReads reads) {
        this.log = log;
        this.reads = reads;
    }

    @Override
    public void readIndex(ReadIndexRequest request, StreamObserver<ReadIndexResponse> responses) {
        if (request.getEpoch() != log.epoch() || log.leadingTerm() == 0) {
            responses.onError(Status.FAILED_PRECONDITION
                    .withDescription("this manager does not lead in epoch " + Long.toUnsignedString(request.getEpoch()))
                    .asRuntimeException());
            return;
        }
        if (request.getCommittedIndex() < log.committedIndex()) {
            log.announceCommitted();
        }
        try {
            responses.onNext(ReadIndexResponse.newBuilder()
                    .setIndex(reads.index(request.getCaller()))
                    .build());
            responses.onCompleted();
        } catch (ReadFailedException e) {
            responses.onError(Status.UNAVAILABLE.withDescription(e.getMessage()).asRuntimeException());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            responses.onError(Status.UNAVAILABLE.withDescription("interrupted").asRuntimeException());
        }
    }

    @Override
    public void term(TermRequest request, StreamObserver<TermResponse> responses) {
        responses.onNext(reads.term());
        responses.onCompleted();
    }
}
