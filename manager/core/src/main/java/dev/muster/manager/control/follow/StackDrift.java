package dev.muster.manager.control.follow;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import dev.muster.api.ConfigReference;
import dev.muster.api.DeployedCommit;
import dev.muster.api.FollowedStack;
import dev.muster.api.Kind;
import dev.muster.api.SecretReference;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.StackSpec;
import dev.muster.manager.control.payload.Payload;
import dev.muster.manager.control.request.StackCheck;
import dev.muster.manager.control.service.ImagePins;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.ObjectKey;
import dev.muster.stack.label.AutoscaleSpec;
import dev.muster.stack.label.FollowSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;

/** Finds how the services of a followed stack, or a later commit, differ from what was deployed. Pure. */
public final class StackDrift {
    private StackDrift() {}

    /** Such as {@code shop_web changed}, in the order of the names. */
    public static List<String> of(ClusterState state, FollowedStack stack) {
        var hashes = stack.getDeployed().getSpecHashesMap();
        var drift = new TreeMap<String, String>();
        hashes.keySet().forEach(name -> drift.put(name, "removed"));
        for (var service : state.services().values()) {
            var annotations = service.getSpec().getAnnotations();
            if (!service.getPendingDelete() && StackCheck.in(stack.getId(), annotations)) {
                var name = annotations.getName();
                drift.put(
                        name,
                        hashes.containsKey(name)
                                ? of(state, stack.getId(), service, hashes.get(name))
                                : "not in the commit");
            }
        }
        return drift.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .toList();
    }

    private static String of(ClusterState state, String stack, Service service, String deployed) {
        if (service.hasStopped()) {
            return "stopped";
        }
        // Earlier versions have stored the hash of the whole spec.
        boolean same = hash(withoutExternalIds(state, stack, service.getSpec())).equals(deployed)
                || hash(service.getSpec()).equals(deployed);
        return switch (service.getUpdateStatus().getState()) {
            case PAUSED -> "update paused";
            case ROLLBACK_PAUSED -> "rollback paused";
            case ROLLBACK_STARTED, ROLLBACK_COMPLETED -> same ? "" : "rolled back";
            case UNKNOWN, UPDATING, COMPLETED, UNRECOGNIZED -> same ? "" : "changed";
        };
    }

    /** What later states and commits are compared with. */
    static DeployedCommit.Builder baseline(ClusterState state, ChangeSetBuilder deploy, StackSpec stack) {
        var written = new HashMap<String, Service>();
        for (var change : deploy.build().getChangesList()) {
            var service = change.getObject().getService();
            written.put(service.getSpec().getAnnotations().getName(), service);
        }
        var deployed = DeployedCommit.newBuilder().setStackHash(hashOfAll(stack));
        for (var spec : stack.getServicesList()) {
            var name = spec.getAnnotations().getName();
            Optional.ofNullable(written.get(name))
                    .or(() -> state.serviceNamed(name))
                    .map(Service::getSpec)
                    .ifPresent(stored -> deployed.putSpecHashes(
                                    name, hash(withoutExternalIds(state, stack.getNamespace(), stored)))
                            .putDigests(name, digest(stored)));
        }
        return deployed;
    }

    static boolean sameStack(DeployedCommit deployed, StackSpec stack) {
        return deployed.getStackHash().equals(hashOfAll(stack));
    }

    /** Whether the spec has a digest that neither the last deploy nor the service knows. */
    static boolean hasNewImage(ClusterState state, DeployedCommit deployed, ServiceSpec resolved) {
        var name = resolved.getAnnotations().getName();
        var digest = digest(resolved);
        return !digest.isEmpty()
                && !digest.equals(deployed.getDigestsOrDefault(name, ""))
                && state.serviceNamed(name)
                        .filter(service -> digest.equals(digest(service.getSpec()))
                                || service.getFollow().getRolledBackList().contains(digest))
                        .isEmpty();
    }

    private static String digest(ServiceSpec spec) {
        return FollowSpec.digest(spec).or(() -> ImagePins.id(spec)).orElse("");
    }

    /** The files name an external secret or config, but not its version. */
    private static ServiceSpec withoutExternalIds(ClusterState state, String stack, ServiceSpec spec) {
        Predicate<ObjectKey> external = key -> state.object(key)
                .filter(found -> !StackCheck.in(stack, new Payload(found).annotations()))
                .isPresent();
        var own = spec.toBuilder();
        var container = own.getTaskBuilder().getContainerBuilder();
        container.getSecretsBuilderList().stream()
                .filter(used -> external.test(new ObjectKey(Kind.KIND_SECRET, used.getSecretId())))
                .forEach(SecretReference.Builder::clearSecretId);
        container.getConfigsBuilderList().stream()
                .filter(used -> external.test(new ObjectKey(Kind.KIND_CONFIG, used.getConfigId())))
                .forEach(ConfigReference.Builder::clearConfigId);
        return own.build();
    }

    /** Leaves out what a deploy keeps, and what the service's labels let the managers change. */
    private static String hash(ServiceSpec spec) {
        var own = spec.toBuilder();
        var task = own.getTaskBuilder().clearForceUpdate();
        task.getContainerBuilder().clearPull();
        FollowSpec.LABEL.of(spec).ifPresent(follow -> {
            task.getContainerBuilder().setImage(follow.tag().toString());
            task.getPlacementBuilder().clearPlatforms();
        });
        if (AutoscaleSpec.LABEL.isIn(spec)) {
            own.clearReplicated();
        }
        return hashOfAll(own.build());
    }

    private static String hashOfAll(Message spec) {
        var bytes = new byte[spec.getSerializedSize()];
        var output = CodedOutputStream.newInstance(bytes);
        output.useDeterministicSerialization();
        try {
            spec.writeTo(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return UUID.nameUUIDFromBytes(bytes).toString();
    }
}
