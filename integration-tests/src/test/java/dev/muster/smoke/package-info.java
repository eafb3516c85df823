/** The cluster test of the usual run. The tests of the other packages go deeper, and are in groups. */
package dev.muster.smoke;
