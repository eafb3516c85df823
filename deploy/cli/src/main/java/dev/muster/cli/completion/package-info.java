/**
 * Completion for shells: {@link dev.muster.cli.completion.CompletionCommand} prints the script that a shell loads; the
 * script asks {@link dev.muster.cli.completion.Completions} for words each time. Object names come from the daemon; if
 * it does not answer within a second, none are offered.
 */
@NullMarked
package dev.muster.cli.completion;

import org.jspecify.annotations.NullMarked;
