/** The search over all objects, pages and actions. */
@NullMarked
package dev.muster.manager.dashboard.view.search;

import org.jspecify.annotations.NullMarked;
