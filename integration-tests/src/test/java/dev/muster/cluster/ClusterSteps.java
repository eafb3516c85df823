package dev.muster.cluster;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Implements {@link OnCluster}: gives a class its cluster, stops the cluster or passes it on after the last step, and
 * skips the steps after a failure.
 */
final class ClusterSteps implements ParameterResolver, ExecutionCondition, TestExecutionExceptionHandler {
    private static final Namespace NAMESPACE = Namespace.create(ClusterSteps.class);
    private static final String FAILED = "failed";

    /** The logs of the daemons, beside what failed. */
    private static final class Logs extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Logs(TestCluster cluster) {
            super(cluster.logs(), null, false, false);
        }
    }

    /** A class's hold on its cluster. */
    private static final class Lease implements AutoCloseable {
        private final ClusterRelay relay;
        private final OnCluster shape;
        private final TestCluster cluster;
        private boolean failed;

        private Lease(ClusterRelay relay, OnCluster shape) {
            this.relay = relay;
            this.shape = shape;
            this.cluster = relay.take(shape);
        }

        @Override
        public void close() {
            if (shape.handsOn() && !failed) {
                relay.leave(cluster, shape);
            } else {
                cluster.close();
            }
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TestCluster.class;
    }

    @Override
    public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
        // Each store closes what it has with its context.
        return store(context)
                .computeIfAbsent(
                        Lease.class,
                        _ -> new Lease(
                                context.getRoot()
                                        .getStore(NAMESPACE)
                                        .computeIfAbsent(
                                                ClusterRelay.class, _ -> new ClusterRelay(), ClusterRelay.class),
                                context.getRequiredTestClass().getAnnotation(OnCluster.class)),
                        Lease.class)
                .cluster;
    }

    /** The store of the test class, which all its methods share. */
    private static ExtensionContext.Store store(ExtensionContext context) {
        var ofClass = context;
        while (ofClass.getTestMethod().isPresent()) {
            ofClass = ofClass.getParent().orElseThrow();
        }
        return ofClass.getStore(NAMESPACE);
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        var failed = context.getTestMethod().isPresent() ? store(context).get(FAILED) : null;
        return failed == null
                ? ConditionEvaluationResult.enabled("the cluster is as this step expects it")
                : ConditionEvaluationResult.disabled(failed + " failed: the cluster is not as this step expects it");
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        if (failure instanceof TestAbortedException) {
            throw failure;
        }
        var store = store(context);
        store.put(FAILED, context.getRequiredTestMethod().getName());
        var lease = store.get(Lease.class, Lease.class);
        if (lease != null) {
            lease.failed = true;
            failure.addSuppressed(new Logs(lease.cluster));
        }
        throw failure;
    }
}
