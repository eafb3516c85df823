/** The list of volumes, a volume's page, its backups and copies. Start at {@link VolumesView}. */
@NullMarked
package dev.muster.manager.dashboard.view.volume;

import org.jspecify.annotations.NullMarked;
