package dev.muster.manager.dashboard.session;

import dev.muster.rpc.UserRole;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Maps the groups from a proxy or an identity provider to roles. Immutable. */
public record GroupRoles(Map<String, UserRole> roles) {
    /** Matches every authenticated person, in any group. */
    private static final String ANYONE = "*";

    public GroupRoles {
        roles = Map.copyOf(roles);
    }

    /**
     * Parses the operator's options.
     *
     * @param given each {@code GROUP=ROLE}; a group may contain an equals sign, as directory names do
     * @throws IllegalArgumentException if an entry has another form
     */
    public static GroupRoles parse(List<String> given) {
        var roles = new TreeMap<String, UserRole>();
        for (String one : given) {
            int equals = one.lastIndexOf('=');
            Optional<UserRole> role = UserRole.of(one.substring(equals + 1));
            if (equals <= 0 || role.isEmpty()) {
                throw new IllegalArgumentException("--dashboard-group " + one
                        + ": expected GROUP=ROLE; valid roles are viewer, responder, deployer, operator and admin");
            }
            roles.merge(one.substring(0, equals), role.get(), (a, b) -> a.includes(b) ? a : b);
        }
        return new GroupRoles(roles);
    }

    /** The highest role that any of the groups gives; empty if none gives a role. */
    public Optional<UserRole> of(Collection<String> groups) {
        return roles.entrySet().stream()
                .filter(entry -> entry.getKey().equals(ANYONE) || groups.contains(entry.getKey()))
                .map(Map.Entry::getValue)
                .max(Comparator.naturalOrder());
    }
}
