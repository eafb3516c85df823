/** The list of services, a service's pages, its form and its previews. Start at {@link ServiceHead}. */
@NullMarked
package dev.muster.manager.dashboard.view.service;

import org.jspecify.annotations.NullMarked;
