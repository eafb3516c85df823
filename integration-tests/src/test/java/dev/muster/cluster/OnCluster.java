package dev.muster.cluster;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test class whose methods are the steps of one cluster's life, in the order that {@code Order} gives them. Each step begins with
 * the cluster that the one before it left: once a step has failed, the rest are skipped and say so. A
 * parameter of the constructor or of a step that is a {@link TestCluster} is that cluster.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith(ClusterSteps.class)
@Tag("cluster")
public @interface OnCluster {
    /** Hosts 1 to this number. */
    int managers();

    /** The hosts after them. */
    int workers() default 0;

    /** Whether the hosts form a swarm before the first step; otherwise each only runs a daemon. */
    boolean swarm() default true;

    /**
     * Whether the hosts are like new servers, with systemd and sshd and without Muster: see {@code cluster.sh up
     * --empty}. The steps install it. Such hosts take no {@link #daemons} and are not handed on.
     */
    boolean empty() default false;

    /** Whether the hosts also form a real Docker Swarm: see {@code cluster.sh up --docker}. They are not handed on. */
    boolean docker() default false;

    /** Whether each host has only 1 GB and half a core. */
    boolean small() default false;

    /** Whether there are images: without them a cluster is up sooner, but runs no containers. */
    boolean images() default true;

    /**
     * The MTU of a VPN between the hosts: see {@code cluster.sh up --vpn}. With 0 there is none, unless the variable
     * {@code MUSTER_VPN} has an MTU.
     */
    int vpn() default 0;

    /** More options for each daemon, until a step deletes {@link TestCluster#daemonOptions}. */
    String daemons() default "";

    /**
     * Whether the next class may have the cluster, if it asks for one of the same shape: a new one takes half a minute
     * to start. The last step leaves every node in the role that it had at first; what else the class has made is
     * removed. Such classes follow each other by {@code Order}.
     */
    boolean handsOn() default false;
}
