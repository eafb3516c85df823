/** The pages of shared images and of registries: {@link ImagesView} and {@link RegistriesView}. */
@NullMarked
package dev.muster.manager.dashboard.view.image;

import org.jspecify.annotations.NullMarked;
