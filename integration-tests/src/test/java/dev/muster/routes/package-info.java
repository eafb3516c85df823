/** Routes on real hosts: HAProxy carries the requests, and Pebble is the certificate authority. */
@NullMarked
package dev.muster.routes;

import org.jspecify.annotations.NullMarked;
