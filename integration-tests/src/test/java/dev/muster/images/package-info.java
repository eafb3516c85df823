/** Images that are built, shared and signed, on real hosts and with the real buildah and cosign. */
@NullMarked
package dev.muster.images;

import org.jspecify.annotations.NullMarked;
