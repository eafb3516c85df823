package dev.muster.api.service;

import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.ReplicatedMode;
import dev.muster.api.ServiceSpec;
import dev.muster.api.ServiceSpecOrBuilder;

/**
 * The numbers of tasks that a service's spec asks for. A spec may leave out its mode and each count, and is stored as
 * it was given, so all readers ask here. Pure.
 */
public final class Replicas {
    private Replicas() {}

    /** Whether the service has a number of replicas. A service without a mode has. */
    public static boolean isReplicated(ServiceSpecOrBuilder spec) {
        return spec.hasReplicated() || spec.getModeCase() == ServiceSpec.ModeCase.MODE_NOT_SET;
    }

    public static boolean isJob(ServiceSpec spec) {
        return spec.hasReplicatedJob() || spec.hasGlobalJob();
    }

    /** Whether the service or job has one task on each node. */
    public static boolean isGlobal(ServiceSpec spec) {
        return spec.hasGlobal() || spec.hasGlobalJob();
    }

    /** The desired replicas of a replicated service. */
    public static long of(ServiceSpec spec) {
        return of(spec.getReplicated());
    }

    public static long of(ReplicatedMode mode) {
        return mode.hasReplicas() ? mode.getReplicas() : 1;
    }

    /** Whether the specs are equal, if a missing number of replicas counts as 1. Clients send back the 1 that they read. */
    public static boolean sameSpec(ServiceSpec one, ServiceSpec other) {
        return explicit(one).equals(explicit(other));
    }

    private static ServiceSpec explicit(ServiceSpec spec) {
        return isReplicated(spec)
                ? spec.toBuilder()
                        .setReplicated(ReplicatedMode.newBuilder().setReplicas(of(spec)))
                        .build()
                : spec;
    }

    /** How many tasks of a job may run at the same time. */
    public static long maxConcurrent(ReplicatedJobMode job) {
        return job.hasMaxConcurrent() ? job.getMaxConcurrent() : 1;
    }

    /** How many tasks of a job must complete. */
    public static long totalCompletions(ReplicatedJobMode job) {
        return job.hasTotalCompletions() ? job.getTotalCompletions() : maxConcurrent(job);
    }

    /** The replicas of a service, or the completions of a job. For the global modes, the one task of each node. */
    public static long slots(ServiceSpec spec) {
        return switch (spec.getModeCase()) {
            case REPLICATED, MODE_NOT_SET -> of(spec);
            case REPLICATED_JOB -> totalCompletions(spec.getReplicatedJob());
            case GLOBAL, GLOBAL_JOB -> 1;
        };
    }

    /** The mode as Docker names it: {@code replicated-job}. */
    public static String mode(ServiceSpec spec) {
        return switch (spec.getModeCase()) {
            case REPLICATED, MODE_NOT_SET -> "replicated";
            case GLOBAL -> "global";
            case REPLICATED_JOB -> "replicated-job";
            case GLOBAL_JOB -> "global-job";
        };
    }
}
