/**
 * JSON as plain Java values, lossless: {@link dev.muster.cli.json.Json}. {@link dev.muster.api.text.JsonValue} reads
 * the fields of an answer. Depends on Jackson and {@code api} only.
 */
@NullMarked
package dev.muster.cli.json;

import org.jspecify.annotations.NullMarked;
