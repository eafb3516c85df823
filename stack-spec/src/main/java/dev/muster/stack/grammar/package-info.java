/**
 * The syntax that stack files and command lines share: the words of a service (Vocabulary), and small grammars:
 * durations, sizes, CPUs, ports, capabilities, shell words. Pure functions from text to values; text that does not
 * follow its grammar throws {@link dev.muster.api.text.SyntaxFailure}, whose message says what is wrong. Depends
 * on {@code dev.muster.api} only.
 */
@NullMarked
package dev.muster.stack.grammar;

import org.jspecify.annotations.NullMarked;
