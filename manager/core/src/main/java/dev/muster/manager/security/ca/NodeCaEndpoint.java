package dev.muster.manager.security.ca;

import com.google.protobuf.ByteString;
import dev.muster.api.IssueCertificateRequest;
import dev.muster.api.IssueCertificateResponse;
import dev.muster.api.NodeCaGrpc;
import dev.muster.api.ReadClockRequest;
import dev.muster.api.ReadClockResponse;
import dev.muster.api.ReportClockResponse;
import dev.muster.api.RootCertificateRequest;
import dev.muster.api.RootCertificateResponse;
import dev.muster.api.SignedRequest;
import dev.muster.manager.state.proposal.ReadFailedException;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.manager.state.write.WriteFailure;
import dev.muster.pki.Caller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;

/** {@link NodeAdmission} over gRPC: the only service that answers clients without a certificate. */
public final class NodeCaEndpoint extends NodeCaGrpc.NodeCaImplBase {
    private final NodeAdmission admission;

    public NodeCaEndpoint(NodeAdmission admission) {
        this.admission = admission;
    }

    @Override
    public void rootCertificate(RootCertificateRequest request, StreamObserver<RootCertificateResponse> responses) {
        answer(
                responses,
                () -> RootCertificateResponse.newBuilder()
                        .setCertificatePem(ByteString.copyFrom(admission.rootCertificate()))
                        .build());
    }

    @Override
    public void issueCertificate(IssueCertificateRequest request, StreamObserver<IssueCertificateResponse> responses) {
        var caller = Caller.current().identity();
        answer(responses, () -> admission.issue(request, caller));
    }

    @Override
    public void recoverCertificate(SignedRequest request, StreamObserver<IssueCertificateResponse> responses) {
        CurrentActor.asCluster(() -> answer(responses, () -> admission.recover(request)));
    }

    @Override
    public void readClock(ReadClockRequest request, StreamObserver<ReadClockResponse> responses) {
        answer(responses, admission.clocks()::read);
    }

    @Override
    public void reportClock(SignedRequest request, StreamObserver<ReportClockResponse> responses) {
        // Not audited like a join: a node could displace the entries of users.
        CurrentActor.asCluster(() -> answer(responses, () -> admission.clocks().report(request)));
    }

    private static <T> void answer(StreamObserver<T> responses, Supplier<T> call) {
        T response;
        try {
            response = call.get();
        } catch (StatusRuntimeException e) {
            responses.onError(e);
            return;
        } catch (WriteFailure | ReadFailedException e) {
            // No leader, or none that could commit: another manager, or the same one later, can answer.
            responses.onError(Status.UNAVAILABLE.withDescription(e.getMessage()).asRuntimeException());
            return;
        }
        responses.onNext(response);
        responses.onCompleted();
    }
}
