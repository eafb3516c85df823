/**
 * The consequences of a change to a service's spec: whether it needs a new revision, how the stored service changes
 * ({@link dev.muster.manager.service.revision.SpecChange}), and which running tasks it makes outdated
 * ({@link dev.muster.manager.service.revision.Dirtiness}).
 *
 * <p>May depend on {@code dev.muster.api}, {@code state}, schedules and placement rules. Pure. Start reading at
 * {@link dev.muster.manager.service.revision.SpecChange}.
 */
@NullMarked
package dev.muster.manager.service.revision;

import org.jspecify.annotations.NullMarked;
