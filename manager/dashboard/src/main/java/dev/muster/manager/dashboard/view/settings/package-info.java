/**
 * The page of the cluster's settings: certificates, routes, the backup target, notifications and trust rules. Pure.
 * Start at {@link dev.muster.manager.dashboard.view.settings.SettingsView}.
 */
@NullMarked
package dev.muster.manager.dashboard.view.settings;

import org.jspecify.annotations.NullMarked;
