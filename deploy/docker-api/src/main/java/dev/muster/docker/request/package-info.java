/**
 * What all routes of Docker's API share: versions, parameters, filters, responses and errors.
 *
 * <p>May depend on {@code form} and {@code dev.muster.http}. Start reading at {@code DockerRouter}, then
 * {@code DockerRequest}.
 */
@NullMarked
package dev.muster.docker.request;

import org.jspecify.annotations.NullMarked;
