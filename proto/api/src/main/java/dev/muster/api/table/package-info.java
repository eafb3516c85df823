/**
 * Lets a connecting agent tell the manager which network tables it has, so that it receives only the differences. Both
 * sides cut a table into the same parts and compare their digests. Pure.
 *
 * <p>May depend on {@code dev.muster.api}. Start reading at {@link dev.muster.api.table.TablePart}, then
 * {@link dev.muster.api.table.KnownTables}, which is the agent's side.
 */
@NullMarked
package dev.muster.api.table;

import org.jspecify.annotations.NullMarked;
