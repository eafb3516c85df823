/**
 * The Docker forms (JSON representations) of specs, in API 1.51. Each is declared once, for both responses and
 * requests. Pure. May depend on the messages, on {@code settings} for defaults, on {@code dev.muster.http} for errors,
 * and on Jackson.
 *
 * <p>Start reading at {@link dev.muster.docker.form.Form}, then at
 * {@link dev.muster.docker.form.ServiceForms}. Field names, and which of them are left out when empty, follow the
 * API's specification; durations are nanoseconds, bytes are base64.
 */
@NullMarked
package dev.muster.docker.form;

import org.jspecify.annotations.NullMarked;
