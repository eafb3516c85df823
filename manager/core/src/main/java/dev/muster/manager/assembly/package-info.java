/**
 * Assembles a manager. This is the only package that sees all of its parts.
 * {@link dev.muster.manager.assembly.ManagerFactory} has the ways to start a manager,
 * {@link dev.muster.manager.assembly.ManagerNode} is a running manager, and
 * {@link dev.muster.manager.assembly.LeaderWork} lists what runs while it leads.
 *
 * <p>May depend on everything in the manager; nothing there depends on this package. Start reading at
 * {@code ManagerNode}.
 */
@NullMarked
package dev.muster.manager.assembly;

import org.jspecify.annotations.NullMarked;
