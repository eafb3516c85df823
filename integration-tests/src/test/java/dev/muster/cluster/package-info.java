/**
 * Clusters in network namespaces for tests. {@code OnCluster} gives a test class a new cluster, or the cluster of the
 * previous class ({@code ClusterRelay}). {@code TestCluster} drives {@code deploy/cluster.sh} and the real command
 * line. {@code SwarmView} queries daemons, {@code TaskView} inspects containers, and {@code HostContents} inspects
 * hosts. A stack trace in a {@code DaemonLog} fails the test. {@code Eventually} waits for a condition, and
 * {@code ReadOnly} keeps changes out of it. {@code Background} runs a command and {@code ConfigWriter} writes configs
 * while a test continues.
 */
@NullMarked
package dev.muster.cluster;

import org.jspecify.annotations.NullMarked;
