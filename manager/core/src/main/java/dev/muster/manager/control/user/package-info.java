/**
 * The calls for users, client certificates and the audit log.
 *
 * <p>Start reading at {@code Users}.
 */
@NullMarked
package dev.muster.manager.control.user;

import org.jspecify.annotations.NullMarked;
