/**
 * Finds the images that a Dockerfile needs, and the files that a build leaves out. Depends on {@code api} only. Start
 * reading at {@code Dockerfile}.
 */
@NullMarked
package dev.muster.dockerfile;

import org.jspecify.annotations.NullMarked;
