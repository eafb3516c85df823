/**
 * Lists routes, and refuses routes and settings that cannot work. Depends on {@code request} and on the rules in
 * {@code dev.muster.manager.route}. Start at {@link dev.muster.manager.control.route.RouteAdmission}.
 */
@NullMarked
package dev.muster.manager.control.route;

import org.jspecify.annotations.NullMarked;
