/**
 * Finds the classes for the command's start-up cache: {@link dev.muster.packaging.training.TrainingMain} runs typical
 * commands in one JVM, without a daemon and against one that answers with made-up objects.
 */
@NullMarked
package dev.muster.packaging.training;

import org.jspecify.annotations.NullMarked;
