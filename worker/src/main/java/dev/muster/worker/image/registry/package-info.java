/**
 * The client for registries: their endpoints and mirrors, TLS, proxies, authentication, and requests. Credentials
 * reach only the image's own registry. {@code DigestResolver} resolves tags to digests for managers. May depend on
 * {@code format}. Start reading at {@code RegistryClient}.
 */
@NullMarked
package dev.muster.worker.image.registry;

import org.jspecify.annotations.NullMarked;
