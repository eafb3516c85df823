/**
 * {@code muster node add} and {@code muster node upgrade}, which work on other hosts over ssh. {@link
 * dev.muster.cli.host.NodeAdd} and {@code NodeUpgrade} do the steps that {@code AddPlan} and {@code UpgradePlan} decide.
 * {@code RaisedHeartbeat} keeps the tasks of nodes that restart. {@code Host} is the boundary to a host, {@code Nodes} that
 * to the cluster. Depends on {@code command}, {@code flag}, {@code node}, {@code transport} and {@code value}.
 */
@NullMarked
package dev.muster.cli.host;

import org.jspecify.annotations.NullMarked;
