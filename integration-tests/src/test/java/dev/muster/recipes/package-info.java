/** The recipes in {@code deploy/examples}, unchanged, on real hosts. Start with {@code RecipesIT}. */
@NullMarked
package dev.muster.recipes;

import org.jspecify.annotations.NullMarked;
