package dev.muster.manager.dashboard.openid;

import dev.muster.api.text.ShownText;
import dev.muster.http.HttpFailure;
import dev.muster.manager.dashboard.session.GroupRoles;
import dev.muster.manager.security.login.SessionEnds;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides a person's name and role from what the provider says. Pure.
 *
 * @param groupClaim the claim that gives roles, or a path to it such as {@code realm_access.roles}
 */
record PersonClaims(Map<String, Object> claims, String groupClaim) {
    private static final int MAX_NAME_LENGTH = 64;
    private static final String EMAIL = "email";
    private static final String VERIFIED = "email_verified";

    String subject() {
        return String.valueOf(claims.get("sub"));
    }

    /** Whether the provider has to be asked for more than the token says. */
    boolean isIncomplete() {
        return find(claims, groupClaim).isEmpty() || (groupClaim.equals(EMAIL) && !claims.containsKey(VERIFIED));
    }

    /** These claims and the provider's later answer, which counts where they differ. */
    PersonClaims with(Map<String, Object> more) {
        var all = new HashMap<>(claims);
        // What the token says about its address does not hold for another one.
        if (more.containsKey(EMAIL) && !Objects.equals(more.get(EMAIL), claims.get(EMAIL))) {
            all.remove(VERIFIED);
        }
        all.putAll(more);
        return new PersonClaims(all, groupClaim);
    }

    /** @throws HttpFailure if the person has no role */
    OpenId.Person person(GroupRoles roles) {
        // Some providers send the truth value as a text.
        boolean unverified = groupClaim.equals(EMAIL) && !"true".equals(String.valueOf(claims.get(VERIFIED)));
        return roles.of(unverified ? List.of() : groups())
                .map(role -> new OpenId.Person(SessionEnds.OF_PROVIDER + name(), role))
                .orElseThrow(() -> new HttpFailure(403, whyNoRole(unverified)));
    }

    private String whyNoRole(boolean unverified) {
        if (unverified) {
            return "The identity provider does not say that the address of " + name()
                    + " is verified (email_verified), so the address gives no role.";
        }
        // Above 200 groups, Entra ID names another source in their place.
        if (claims.get("_claim_names") instanceof Map<?, ?> distributed && distributed.containsKey(groupClaim)) {
            return name() + " is in too many groups: the identity provider has left them all out. Give roles by"
                    + " application roles (musterd --dashboard-oidc-claim roles), or have the provider send only the"
                    + " groups that are assigned to this application.";
        }
        return name() + " is in no group that has a role here (musterd --dashboard-group)"
                + (find(claims, groupClaim).isEmpty()
                        ? ": the identity provider has sent no claim " + groupClaim
                                + " (musterd --dashboard-oidc-claim, --dashboard-oidc-scope)"
                        : "");
    }

    private String name() {
        String name = ShownText.line(Stream.of("preferred_username", EMAIL, "sub")
                .filter(claim -> !(claim.equals(EMAIL) && "false".equals(String.valueOf(claims.get(VERIFIED)))))
                .map(claims::get)
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .filter(text -> !text.isBlank())
                .findFirst()
                .orElse("somebody"));
        return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH));
    }

    private List<String> groups() {
        return switch (find(claims, groupClaim).orElse(List.of())) {
            case Collection<?> many -> many.stream().map(String::valueOf).toList();
            case String one -> List.of(one);
            default -> List.of();
        };
    }

    /** The names of claims may have dots too, as in {@code https://example.com/roles}. A whole name counts first. */
    private static Optional<Object> find(Map<?, ?> claims, String path) {
        Optional<Object> found = Optional.ofNullable(claims.get(path));
        for (int dot = path.indexOf('.'); found.isEmpty() && dot >= 0; dot = path.indexOf('.', dot + 1)) {
            if (claims.get(path.substring(0, dot)) instanceof Map<?, ?> inner) {
                found = find(inner, path.substring(dot + 1));
            }
        }
        return found;
    }
}
