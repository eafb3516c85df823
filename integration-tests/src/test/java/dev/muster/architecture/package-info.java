/**
 * Rules that hold for the repository as a whole: which package may import which ({@code ArchitectureTest}), what its
 * sources look like ({@code TidyTest}), and that its documents match the code ({@code ReferencePagesTest},
 * {@code VersionTest}). The tests start no daemon.
 */
@NullMarked
package dev.muster.architecture;

import org.jspecify.annotations.NullMarked;
