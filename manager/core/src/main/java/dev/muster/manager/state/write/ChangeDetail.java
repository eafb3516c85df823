package dev.muster.manager.state.write;

import com.google.protobuf.Message;
import dev.muster.api.ApiClient;
import dev.muster.api.Cluster;
import dev.muster.api.ClusterLogin;
import dev.muster.api.Config;
import dev.muster.api.FieldChange;
import dev.muster.api.FollowedStack;
import dev.muster.api.Names;
import dev.muster.api.Node;
import dev.muster.api.Secret;
import dev.muster.api.Service;
import dev.muster.api.SharedName;
import dev.muster.api.StorageOperation;
import dev.muster.api.User;
import dev.muster.api.service.Canaries;
import dev.muster.api.volume.StorageOperations;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.text.difference.Differences;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says what a change does to one object, for its audit entry. Values that may be passwords are left out. Pure. */
final class ChangeDetail {
    /** The fields of a service whose values are named. Commands, and labels that are not ours, may have passwords. */
    private static final Pattern WITH_VALUE = Pattern.compile(
            "image|user|privileged|cap_add|deploy\\.(?!labels).*|deploy\\.labels\\.muster\\.(?!backup\\.before).*");

    private ChangeDetail() {}

    /** @param before empty if the object is created */
    static List<String> of(ClusterState state, Optional<Message> before, Message after) {
        if (after instanceof ClusterLogin login) {
            return List.of(
                    login.getHelper().isEmpty() ? "user: " + login.getUsername() : "helper: " + login.getHelper());
        }
        if (after instanceof SharedName name) {
            return List.of("digest: " + name.getDigest());
        }
        if (after instanceof FollowedStack stack) {
            return List.of("follows " + stack.getSource().getUrl());
        }
        if (before.isEmpty()) {
            return switch (after) {
                case StorageOperation operation when operation.getRequested() -> requested(operation);
                case User user -> List.of("role: " + user.getRole());
                case Service service ->
                    List.of("image: "
                            + abbreviated(
                                    service.getSpec().getTask().getContainer().getImage()));
                default -> List.of();
            };
        }
        var differences = new Differences(id -> state.network(id).map(Names::of).orElse(id), false);
        return switch (after) {
            case User user -> user((User) before.get(), user);
            case Cluster cluster -> cluster((Cluster) before.get(), cluster, differences);
            case Node node ->
                differences.between(((Node) before.get()).getSpec(), node.getSpec()).stream()
                        .map(ChangeDetail::withValues)
                        .toList();
            case Service service
            when Canaries.isOpen((Service) before.get()) && service.getCanary().hasPromotedAt() ->
                List.of("revision: " + service.getRevision());
            case Service service ->
                differences.between(((Service) before.get()).getSpec(), service.getSpec()).stream()
                        .map(change -> WITH_VALUE.matcher(change.getField()).matches()
                                ? withValues(change)
                                : change.getField())
                        .toList();
            case Secret secret -> names(differences.between(((Secret) before.get()).getSpec(), secret.getSpec()));
            case Config config -> names(differences.between(((Config) before.get()).getSpec(), config.getSpec()));
            default -> List.of();
        };
    }

    private static List<String> requested(StorageOperation operation) {
        if (operation.hasDataAt()) {
            return List.of("requested", "data of " + StorageOperations.time(operation.getDataAt()));
        }
        if (operation.getType() != StorageOperation.Type.RESTORE) {
            return List.of("requested");
        }
        return List.of(
                "requested",
                "newest backup"
                        + (operation.hasNotAfter() ? " up to " + StorageOperations.time(operation.getNotAfter()) : ""));
    }

    private static List<String> names(List<FieldChange> changes) {
        return changes.stream().map(FieldChange::getField).toList();
    }

    private static String withValues(FieldChange change) {
        var field = change.getField().replaceFirst("^annotations\\.", "");
        return change.getHidden() || field.endsWith("_pem")
                ? field
                : field + ": " + (change.hasBefore() ? abbreviated(change.getBefore()) : "(none)") + " -> "
                        + (change.hasAfter() ? abbreviated(change.getAfter()) : "(none)");
    }

    /** Shortens an image's digest. */
    private static String abbreviated(String value) {
        return value.replaceFirst("(@sha256:\\p{XDigit}{12})\\p{XDigit}+$", "$1");
    }

    private static List<String> user(User before, User after) {
        var details = new ArrayList<String>();
        if (!before.getRole().equals(after.getRole())) {
            details.add("role: " + before.getRole() + " -> " + after.getRole());
        }
        if (!before.getPassword().equals(after.getPassword())) {
            details.add("new password");
        }
        if (before.getSessionEpoch() != after.getSessionEpoch()) {
            details.add("signed out everywhere");
        }
        return details;
    }

    private static List<String> cluster(Cluster before, Cluster after, Differences differences) {
        var details = new ArrayList<String>();
        clients(before, after).forEach(client -> details.add("role: " + client.getRole()));
        differences.between(before.getSpec(), after.getSpec()).stream()
                .map(change -> change.getField().startsWith("external_cas") ? "external_cas" : withValues(change))
                .distinct()
                .forEach(details::add);
        var target = after.getBackupTarget();
        if (!before.getBackupTarget().getSetAt().equals(target.getSetAt())) {
            details.add("backup target: " + (after.hasBackupTarget() ? target.getAddress() : "(none)"));
        }
        var root = before.getRootCa();
        if (!root.getWorkerTokenSecret().equals(after.getRootCa().getWorkerTokenSecret())) {
            details.add("new worker token");
        }
        if (!root.getManagerTokenSecret().equals(after.getRootCa().getManagerTokenSecret())) {
            details.add("new manager token");
        }
        if (!root.getRotation().equals(after.getRootCa().getRotation())) {
            details.add("new root certificate");
        }
        if (!after.getUnlockKey().isEmpty() && !before.getUnlockKey().equals(after.getUnlockKey())) {
            details.add("new unlock key");
        }
        return details;
    }

    /** The clients that were added or removed. */
    static List<ApiClient> clients(Cluster before, Cluster after) {
        var old = Set.copyOf(before.getApiClientsList());
        var now = Set.copyOf(after.getApiClientsList());
        return Stream.concat(before.getApiClientsList().stream(), after.getApiClientsList().stream())
                .filter(client -> old.contains(client) != now.contains(client))
                .toList();
    }
}
