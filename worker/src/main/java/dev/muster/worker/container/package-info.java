/**
 * The containers of this node as users know them, by their ids and names:
 * {@link dev.muster.worker.container.Containers} finds them, each as a
 * {@link dev.muster.worker.container.TaskContainer}, and carries out users' requests; {@code ProcessTable} lists their
 * processes. A task's container is known until the task is forgotten, though its files are removed when it ends.
 * {@code Standalones} has the containers that belong to no service, which stay until a user removes them;
 * {@code StandalonePlan} derives the next step of each from its {@code StandaloneState}.
 *
 * <p>May depend on {@code task} and its dependencies. Start reading at {@code Containers}.
 */
@NullMarked
package dev.muster.worker.container;

import org.jspecify.annotations.NullMarked;
