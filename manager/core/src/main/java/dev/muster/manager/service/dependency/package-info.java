/**
 * Which services wait for which. {@link dev.muster.manager.service.dependency.Dependencies} says whether a service's new tasks
 * may start, and if not, what they wait for. The scheduler asks it before it gives tasks a node, and updates ask it
 * before they stop running tasks. {@link dev.muster.manager.service.dependency.DependencyCycles} finds services that would wait for each
 * other for ever.
 *
 * <p>May depend on {@code dev.muster.manager.state}, and the rules of revisions and placement. Pure. Start reading at
 * {@link dev.muster.manager.service.dependency.Dependencies}.
 */
@NullMarked
package dev.muster.manager.service.dependency;

import org.jspecify.annotations.NullMarked;
