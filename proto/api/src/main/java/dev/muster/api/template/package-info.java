/**
 * The placeholders of task templates, <code>{{.Service.Name}}</code>, and the functions that swarm has for them. Nodes
 * expand them; managers try them with example values, and refuse templates that no node could expand. Pure: text and
 * values in, text out.
 *
 * <p>May depend on {@code dev.muster.api} and {@code gotemplate}. Start reading at
 * {@link dev.muster.api.template.Placeholders}, then {@link dev.muster.api.template.SpecTemplates}.
 */
@NullMarked
package dev.muster.api.template;

import org.jspecify.annotations.NullMarked;
