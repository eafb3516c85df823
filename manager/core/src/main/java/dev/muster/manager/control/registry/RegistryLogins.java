package dev.muster.manager.control.registry;

import dev.muster.api.ClusterLogin;
import dev.muster.api.ListRegistryLoginsRequest;
import dev.muster.api.ListRegistryLoginsResponse;
import dev.muster.api.RemoveRegistryLoginRequest;
import dev.muster.api.RemoveRegistryLoginResponse;
import dev.muster.api.SetRegistryLoginRequest;
import dev.muster.api.SetRegistryLoginResponse;
import dev.muster.api.image.RegistryNames;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Redaction;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.image.registry.Credentials;
import dev.muster.manager.image.registry.LoginCheck;
import dev.muster.manager.image.registry.LoginUsers;
import dev.muster.manager.state.ClusterState;
import dev.muster.rpc.UserRole;
import java.util.Optional;
import java.util.regex.Pattern;

/** Stores, lists and removes the cluster's logins to registries. No answer has their credentials. Any thread. */
public final class RegistryLogins {
    /** The leader may check all at the same time, and one page lists them. */
    private static final int MAX_LOGINS = 100;

    /** A host, with nothing after it but the paths that clients' files have for a registry itself. */
    private static final Pattern ADDRESS = Pattern.compile("(?i)(https?://)?[^/@\\s]{1,255}(/v[12])?/?");

    private static final Pattern HELPER = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    private final Transactions transactions;
    private final LoginCheck check;

    public RegistryLogins(Transactions transactions, LoginCheck check) {
        this.transactions = transactions;
        this.check = check;
    }

    /** Adds or replaces a login. One that fails its check changes nothing. */
    public SetRegistryLoginResponse set(SetRegistryLoginRequest request, UserRole role) {
        if (!request.getHelper().isEmpty() && role != UserRole.ADMIN) {
            throw ControlFailure.denied(
                    "a credential helper is a program that runs on the managers: specifying one needs the role admin");
        }
        var given = given(request);
        var _ = replaced(transactions.read(), given.getId(), request);
        var checked = checked(given, !request.getNoCheck());
        var written = transactions.write("SetRegistryLogin", ClusterLogin.class, (state, changes) -> {
            var before = replaced(state, checked.getId(), request);
            var next = checked.toBuilder().setSerial(state.version() + 1);
            before.ifPresentOrElse(
                    old -> changes.update(next.setMeta(old.getMeta()).build()), () -> changes.create(next.build()));
            return next.build();
        });
        return SetRegistryLoginResponse.newBuilder()
                .setLogin(Redaction.shown(written))
                .build();
    }

    private static ClusterLogin given(SetRegistryLoginRequest request) {
        var login = ClusterLogin.newBuilder().setId(registry(request.getName()));
        if (!request.getHelper().isEmpty()) {
            if (!request.getUsername().isEmpty() || !request.getPassword().isEmpty()) {
                throw ControlFailure.invalid("specify either a credential helper, or a user name and a password");
            }
            if (!HELPER.matcher(request.getHelper()).matches()) {
                throw ControlFailure.invalid(
                        "a helper's name has up to 64 letters, digits, '.', '_' and '-', such as ecr-login for docker-credential-ecr-login");
            }
            return login.setHelper(request.getHelper()).build();
        }
        var credentials = new Credentials(request.getUsername(), request.getPassword());
        if (!credentials.isValid()) {
            throw ControlFailure.invalid("a login needs a user name of up to " + Credentials.MAX_USERNAME
                    + " characters without ':', and a password of up to " + Credentials.MAX_SECRET);
        }
        return login.setUsername(credentials.username())
                .setAuth(credentials.auth(login.getId()))
                .build();
    }

    /** The error does not quote the address, which may have a password in it. */
    private static String registry(String address) {
        var name = RegistryNames.normal(address);
        if (!ADDRESS.matcher(address.strip()).matches()
                || !RegistryNames.ofImage(name + "/image").equals(Optional.of(name))) {
            throw ControlFailure.invalid("specify the registry's host, without a repository: registry.example.com,"
                    + " registry.example.com:5000, or docker.io for Docker Hub");
        }
        return name;
    }

    private static Optional<ClusterLogin> replaced(
            ClusterState state, String registry, SetRegistryLoginRequest request) {
        var before = Optional.ofNullable(state.logins().get(registry));
        if (request.hasReplaces()
                && request.getReplaces() != before.map(ClusterLogin::getSerial).orElse(0L)) {
            throw request.getReplaces() == 0
                    ? ControlFailure.exists("the cluster already has a login to " + registry + ": replace that one")
                    : ControlFailure.outOfSequence();
        }
        if (before.isEmpty() && state.logins().size() >= MAX_LOGINS) {
            throw ControlFailure.precondition(
                    "a cluster keeps at most " + MAX_LOGINS + " logins: remove one with `muster registry logout`");
        }
        return before;
    }

    private ClusterLogin checked(ClusterLogin given, boolean askRegistry) {
        var result = check.run(given, askRegistry);
        var error = result.login().getStatus().getError();
        result.failure().ifPresent(kind -> {
            throw switch (kind) {
                case REFUSED -> ControlFailure.invalid(error + ". Nothing was stored");
                case HELPER -> ControlFailure.precondition(error + ". Nothing was stored");
                case UNREACHABLE ->
                    ControlFailure.precondition(error + ". Nothing was stored. If only other nodes than this manager"
                            + " can connect to the registry, store the login without a check (--no-check)");
            };
        });
        var login = result.login().toBuilder();
        if (!given.getHelper().isEmpty()) {
            // The leader runs the helper from now on, and may lack it: let it try at once.
            login.getStatusBuilder().clearCheckedAt();
        }
        return login.build();
    }

    public ListRegistryLoginsResponse list(ListRegistryLoginsRequest request) {
        return ListRegistryLoginsResponse.newBuilder()
                .addAllLogins(transactions.read().logins().values().stream()
                        .map(Redaction::shown)
                        .toList())
                .build();
    }

    public RemoveRegistryLoginResponse remove(RemoveRegistryLoginRequest request) {
        var registry = registry(request.getName());
        return transactions.commit("RemoveRegistryLogin", (state, changes) -> {
            var login = state.logins().get(registry);
            if (login == null) {
                throw ControlFailure.notFound("login to", registry);
            }
            if (request.hasSerial() && request.getSerial() != login.getSerial()) {
                throw ControlFailure.outOfSequence();
            }
            changes.delete(login);
            return RemoveRegistryLoginResponse.newBuilder()
                    .setRegistry(registry)
                    .addAllServices(LoginUsers.withoutOwnCredentials(state, registry))
                    .build();
        });
    }
}
