/**
 * The keys of stacks, and the decryption of their files with the program sops. Start at
 * {@link dev.muster.manager.control.sops.StackKeys}.
 */
@NullMarked
package dev.muster.manager.control.sops;

import org.jspecify.annotations.NullMarked;
