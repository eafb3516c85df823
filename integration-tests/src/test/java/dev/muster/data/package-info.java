/** What happens to the files behind each kind of mount, with default settings. Start with {@code MountsIT}. */
@NullMarked
package dev.muster.data;

import org.jspecify.annotations.NullMarked;
