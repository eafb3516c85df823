/**
 * Gets, renews and removes the certificates of routes, on the leader. Start at {@code CertificatePlan}, which decides;
 * {@code CertificateRenewer} carries that out. Uses the state, the term and the rules of {@code route}. The reasons are
 * in {@code manager/docs/certificates.md}.
 */
@NullMarked
package dev.muster.manager.route.certificates;

import org.jspecify.annotations.NullMarked;
