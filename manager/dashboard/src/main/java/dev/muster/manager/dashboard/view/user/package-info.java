/** The pages of users, their sign-ins and certificates, and the audit log. Start at {@link UsersView}. */
@NullMarked
package dev.muster.manager.dashboard.view.user;

import org.jspecify.annotations.NullMarked;
