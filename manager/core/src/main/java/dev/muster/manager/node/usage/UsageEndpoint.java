package dev.muster.manager.node.usage;

import dev.muster.api.LatestUsageRequest;
import dev.muster.api.LatestUsageResponse;
import dev.muster.api.ServiceUsageRequest;
import dev.muster.api.ServiceUsageResponse;
import dev.muster.api.TaskUsageHistoryRequest;
import dev.muster.api.TaskUsageHistoryResponse;
import dev.muster.api.UsageHistoryRequest;
import dev.muster.api.UsageHistoryResponse;
import dev.muster.api.UsagesGrpc;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Serves the usage that nodes have reported here to other managers. Any thread. */
public final class UsageEndpoint extends UsagesGrpc.UsagesImplBase {
    private final UsageStore store;
    private final BooleanSupplier leads;

    /** @param leads whether nodes talk to this manager */
    public UsageEndpoint(UsageStore store, BooleanSupplier leads) {
        this.store = store;
        this.leads = leads;
    }

    @Override
    public void latestUsage(LatestUsageRequest request, StreamObserver<LatestUsageResponse> observer) {
        answer(observer, () -> store.latest(request));
    }

    @Override
    public void usageHistory(UsageHistoryRequest request, StreamObserver<UsageHistoryResponse> observer) {
        answer(observer, () -> store.history(request.getNodeId()));
    }

    @Override
    public void taskUsageHistory(TaskUsageHistoryRequest request, StreamObserver<TaskUsageHistoryResponse> observer) {
        answer(observer, () -> store.history(request));
    }

    @Override
    public void serviceUsage(ServiceUsageRequest request, StreamObserver<ServiceUsageResponse> observer) {
        answer(observer, () -> store.services().read(request));
    }

    private <T> void answer(StreamObserver<T> observer, Supplier<T> answer) {
        if (!leads.getAsBoolean()) {
            observer.onError(Status.FAILED_PRECONDITION
                    .withDescription("this manager does not lead")
                    .asRuntimeException());
            return;
        }
        observer.onNext(answer.get());
        observer.onCompleted();
    }
}
