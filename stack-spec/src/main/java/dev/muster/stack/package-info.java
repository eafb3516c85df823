/**
 * Converts stack files to specs. {@link dev.muster.stack.StackFiles} is the entry point: it takes the texts of stack
 * files and returns a {@link dev.muster.stack.StackResult}. The result has either the specs with warnings, or every
 * problem found, with its file, line, column and what was expected. Pure: the environment and the reading of further
 * files are arguments. "Stock stack files" in this module means stack files as Docker's {@code docker stack deploy}
 * reads them.
 *
 * <p>The stages for a file: {@code document} (YAML with positions) → {@code schema} (version, forbidden keys) →
 * {@code interpolate} → {@code schema} (shape of every key) → {@code load} (long forms, then the merge of the files) →
 * {@code convert} (names, labels, messages). {@code grammar} parses the small values: durations, sizes, ports. Depends
 * on {@code proto/api} and on SnakeYAML.
 */
@NullMarked
package dev.muster.stack;

import org.jspecify.annotations.NullMarked;
