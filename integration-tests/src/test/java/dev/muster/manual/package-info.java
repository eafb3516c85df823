/**
 * Checks the manual. {@code ExamplesTest} parses all its stack files and command lines, and {@code ManualIT} runs them on
 * a real cluster. {@code SiteTest} builds the static site, and {@code LinksTest} checks the links of all Markdown files.
 */
@NullMarked
package dev.muster.manual;

import org.jspecify.annotations.NullMarked;
