/**
 * What all calls share: transactions, failures, lookups by name, filters.
 *
 * <p>Start reading at {@code Transactions}.
 */
@NullMarked
package dev.muster.manager.control.request;

import org.jspecify.annotations.NullMarked;
