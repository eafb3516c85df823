/**
 * The one way to do each thing that all modules need: {@link dev.muster.host.Program} runs other programs,
 * {@link dev.muster.host.Tool} checks their versions, {@link dev.muster.host.AtomicFiles} replaces files,
 * {@link dev.muster.host.Backoff} spaces attempts, {@link dev.muster.host.StateLock} guards shared state, and
 * {@link dev.muster.host.SizeText} and {@link dev.muster.host.DurationText} write numbers for people. Depends on the
 * JDK only.
 */
@NullMarked
package dev.muster.host;

import org.jspecify.annotations.NullMarked;
