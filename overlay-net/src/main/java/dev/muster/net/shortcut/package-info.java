/**
 * The BPF programs that let busy TCP connections skip a network's bridge and its rules. Pure: it produces the
 * instructions, and {@code link} loads them.
 *
 * <p>Depends on nothing else. Start reading at {@link dev.muster.net.shortcut.ShortcutPrograms}.
 */
@NullMarked
package dev.muster.net.shortcut;

import org.jspecify.annotations.NullMarked;
