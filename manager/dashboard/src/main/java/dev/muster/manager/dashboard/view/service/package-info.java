/** The list of services, a service's page, its form and its previews. Start at {@link ServiceView}. */
@NullMarked
package dev.muster.manager.dashboard.view.service;

import org.jspecify.annotations.NullMarked;
