/**
 * Logins with an identity provider that the operator names: OpenID Connect, authorization code flow with PKCE. Start reading at
 * {@link dev.muster.manager.dashboard.openid.OpenId}.
 */
@NullMarked
package dev.muster.manager.dashboard.openid;

import org.jspecify.annotations.NullMarked;
