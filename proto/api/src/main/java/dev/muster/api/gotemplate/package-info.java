/**
 * The commonly used part of Go's text/template: pipelines, fields, variables, if, with, range, comments and trimming.
 * {@link dev.muster.api.gotemplate.Template} parses a text and renders values (maps, lists, strings, numbers, booleans)
 * with it. {@link dev.muster.api.gotemplate.GoFunctions} has Go's functions, and each user of templates adds its own. A
 * missing field or function is an error, never an empty text. Pure, and depends on nothing.
 */
@NullMarked
package dev.muster.api.gotemplate;

import org.jspecify.annotations.NullMarked;
