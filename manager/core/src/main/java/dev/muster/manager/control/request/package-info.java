/**
 * What all calls share: transactions with their check of signatures and their consequences, failures, lookups by name, filters, and
 * warnings of changes that will be undone.
 *
 * <p>May depend on {@code state}, {@code write}, {@code settings}, {@code consequence}, {@code registry}, {@code dev.muster.api.check},
 * {@code dev.muster.api.label} and {@code dev.muster.rpc}. Start reading at {@code Transactions}.
 */
@NullMarked
package dev.muster.manager.control.request;

import org.jspecify.annotations.NullMarked;
