/**
 * The cluster half of the Docker-compatible API (version 1.51): JSON forms of the stored objects, and routes that call
 * {@code Control}. May depend on {@code control}, {@code dev.muster.http}, {@code dev.muster.pki} and Jackson. Makes no
 * decisions itself.
 *
 * <p>{@link dev.muster.manager.http.ClusterRoutes} has the routes; {@link dev.muster.manager.http.ObjectJson} has the
 * forms of objects, and the package {@code form} has those of specs. Field names, and which of them are left out when
 * empty, follow the API's specification; durations are nanoseconds, and times are RFC 3339 in UTC.
 */
@NullMarked
package dev.muster.manager.http;

import org.jspecify.annotations.NullMarked;
