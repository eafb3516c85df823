/**
 * The calls that back up, move and restore volumes. They check a request, and store an operation. May depend on {@code
 * request} and on the rules in {@code dev.muster.manager.storage}. Start reading at {@link dev.muster.manager.control.storage.VolumeOperations}.
 */
@NullMarked
package dev.muster.manager.control.storage;

import org.jspecify.annotations.NullMarked;
