/**
 * Turns checked documents into one stack in the long form: {@link dev.muster.stack.load.StackLoader} takes one file
 * through version, interpolation, schema and typed load (each short form becomes its long form, paths become absolute,
 * environments are resolved); {@link dev.muster.stack.load.FileMerge} merges several files. The result is still a
 * document with positions, the one that {@code stack config} prints in {@link dev.muster.stack.schema.KeyOrder}'s
 * order. Files are read through {@link dev.muster.stack.load.FileReader} only. May depend on {@code document},
 * {@code grammar}, {@code interpolate}, {@code schema} and {@code dev.muster.api.container}. Start reading at
 * {@code StackLoader}.
 */
@NullMarked
package dev.muster.stack.load;

import org.jspecify.annotations.NullMarked;
