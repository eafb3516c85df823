/**
 * Reads files from remote repositories with the program git. Depends on nothing else in the manager. Start at
 * {@link dev.muster.manager.control.git.Git}.
 */
@NullMarked
package dev.muster.manager.control.git;

import org.jspecify.annotations.NullMarked;
