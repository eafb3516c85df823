package dev.muster.manager.control.node;

import dev.muster.api.Actor;
import dev.muster.api.Cluster;
import dev.muster.api.ClusterSpec;
import dev.muster.api.GetClusterRequest;
import dev.muster.api.GetClusterResponse;
import dev.muster.api.GetUnlockKeyRequest;
import dev.muster.api.GetUnlockKeyResponse;
import dev.muster.api.LastBackup;
import dev.muster.api.Names;
import dev.muster.api.Secret;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateClusterRequest;
import dev.muster.api.UpdateClusterResponse;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Redaction;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.control.request.VersionCheck;
import dev.muster.manager.control.route.RouteSettingsCheck;
import dev.muster.manager.monitoring.notify.NotificationQueue;
import dev.muster.manager.monitoring.notify.Receivers;
import dev.muster.manager.monitoring.notify.Webhooks;
import dev.muster.manager.security.trust.RootUpdate;
import dev.muster.manager.security.trust.TrustFailure;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.settings.ClusterSettings;
import dev.muster.manager.state.write.CurrentActor;
import dev.muster.pki.JoinToken;
import dev.muster.pki.TrustRoots;
import dev.muster.pki.UnlockKey;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;

/** The cluster itself: its settings and join tokens. */
public final class Clusters {
    /** A retry is needed only if the root has just changed, which happens once per rotation. */
    private static final int MAX_TRIES = 5;

    private final Transactions transactions;
    private final RootUpdate roots;
    private final InstantSource clock;
    private final SecureRandom secureRandom;

    public Clusters(Transactions transactions, RootUpdate roots, InstantSource clock, SecureRandom secureRandom) {
        this.transactions = transactions;
        this.roots = roots;
        this.clock = clock;
        this.secureRandom = secureRandom;
    }

    public GetClusterResponse get(GetClusterRequest request) {
        var cluster = Lookup.cluster(transactions.read());
        var response = GetClusterResponse.newBuilder().setCluster(Redaction.shown(cluster));
        if (!request.getWithoutTokens()) {
            var root = cluster.getRootCa();
            var digest = TrustRoots.read(root.getCertificatePem().toByteArray()).digest();
            response.setWorkerToken(new JoinToken(digest, root.getWorkerTokenSecret()).text())
                    .setManagerToken(new JoinToken(digest, root.getManagerTokenSecret()).text());
        }
        return response.build();
    }

    public GetUnlockKeyResponse unlockKey(GetUnlockKeyRequest request) {
        var key = Lookup.cluster(transactions.read()).getUnlockKey();
        return GetUnlockKeyResponse.newBuilder()
                .setUnlockKey(key.isEmpty() ? "" : new UnlockKey(key).text())
                .build();
    }

    public UpdateClusterResponse update(UpdateClusterRequest request) {
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            if (updated(request)) {
                return UpdateClusterResponse.newBuilder()
                        .setCluster(Redaction.shown(Lookup.cluster(transactions.afterwards())))
                        .build();
            }
        }
        throw ControlFailure.unavailable("the cluster's root certificate is being changed: try again in a moment");
    }

    /** Records that the current actor has made a backup on a manager. */
    public void recordBackup(String manager, Instant at) {
        var backup = LastBackup.newBuilder()
                .setAt(Timestamps.of(at))
                .setUser(CurrentActor.current().map(Actor::getName).orElse(""))
                .setManager(manager);
        transactions.commit(
                "ConfirmBackup",
                (state, changes) -> changes.update(
                        Lookup.cluster(state).toBuilder().setLastBackup(backup).build()));
    }

    /** Turns autolock on. A cluster that is locked keeps its key. */
    public void lock() {
        transactions.commit("UpdateCluster", (state, changes) -> {
            var cluster = Lookup.cluster(state);
            var updated =
                    cluster.toBuilder().setSpecChangedAfter(cluster.getMeta().getVersion());
            updated.getSpecBuilder().setAutolock(true);
            lock(updated, cluster, false);
            return changes.update(updated.build());
        });
    }

    /**
     * Returns false if the root has changed meanwhile: the effect of the new spec on the root must be computed again.
     */
    private boolean updated(UpdateClusterRequest request) {
        var read = Lookup.cluster(transactions.read());
        VersionCheck.require(request.getVersion(), read.getMeta(), read.getSpecChangedAfter());
        // Done before the transaction, because it may call an external authority, which is slow.
        var wanted = request.hasSpec() ? Optional.of(wanted(read, request.getSpec())) : Optional.<Cluster>empty();
        return transactions.commit("UpdateCluster", (state, changes) -> {
            var cluster = Lookup.cluster(state);
            VersionCheck.require(request.getVersion(), cluster.getMeta(), cluster.getSpecChangedAfter());
            if (wanted.isPresent() && !cluster.getRootCa().equals(read.getRootCa())) {
                return false;
            }
            var updated = cluster.toBuilder()
                    .setSpec(ClusterSettings.inForce(cluster))
                    .setSpecChangedAfter(cluster.getMeta().getVersion());
            wanted.ifPresent(next -> updated.setSpec(next.getSpec()).setRootCa(next.getRootCa()));
            setRoutes(state, updated.getSpecBuilder(), cluster.getSpec());
            setNotify(state, updated, cluster.getSpec());
            setHeartbeat(state, updated, cluster.getSpec().getNotifyHeartbeatSecret());
            lock(updated, cluster, request.getRotateUnlockKey());
            if (request.getRotateWorkerToken()) {
                updated.getRootCaBuilder().setWorkerTokenSecret(JoinToken.newSecret(secureRandom));
            }
            if (request.getRotateManagerToken()) {
                updated.getRootCaBuilder().setManagerTokenSecret(JoinToken.newSecret(secureRandom));
            }
            changes.update(updated.build());
            return true;
        });
    }

    /** Docker's clients do not know the settings of routes, so a spec without them keeps them. */
    private void setRoutes(ClusterState state, ClusterSpec.Builder spec, ClusterSpec stored) {
        if (spec.hasRoutes() && !spec.getRoutes().equals(stored.getRoutes())) {
            spec.setRoutes(RouteSettingsCheck.checked(state, spec.getRoutes(), clock.instant()));
        } else if (stored.hasRoutes()) {
            spec.setRoutes(stored.getRoutes());
        }
    }

    /** As with routes, a spec without the setting keeps it. It is stored only if it is on. */
    private static void setNotify(ClusterState state, Cluster.Builder cluster, ClusterSpec stored) {
        var before = ClusterSettings.receivers(stored);
        var wanted = cluster.getSpec().hasNotifySecret() ? ClusterSettings.receivers(cluster.getSpec()) : before;
        if (wanted.size() > ClusterSettings.MAX_RECEIVERS) {
            throw ControlFailure.invalid(
                    "--notify: a cluster has up to " + ClusterSettings.MAX_RECEIVERS + " receivers");
        }
        var after = wanted.stream()
                .map(name -> before.contains(name) ? name : receiver(state, name))
                .distinct()
                .toList();
        if (after.isEmpty()) {
            cluster.getSpecBuilder().clearNotifySecret();
        } else {
            cluster.getSpecBuilder().setNotifySecret(String.join(",", after));
        }
        if (!after.equals(before)) {
            NotificationQueue.switched(cluster.getNotificationsBuilder(), before, after);
        }
    }

    private static String receiver(ClusterState state, String name) {
        return urlSecret(state, name, "--notify", Receivers::problem);
    }

    private static void setHeartbeat(ClusterState state, Cluster.Builder cluster, String stored) {
        var spec = cluster.getSpecBuilder();
        var name = spec.hasNotifyHeartbeatSecret() ? spec.getNotifyHeartbeatSecret() : stored;
        if (name.isEmpty()) {
            spec.clearNotifyHeartbeatSecret();
        } else {
            spec.setNotifyHeartbeatSecret(urlSecret(state, name, "--notify-heartbeat", Webhooks::problem));
        }
        if (!name.equalsIgnoreCase(stored)) {
            cluster.clearHeartbeatFailure();
        }
    }

    /** An unknown name is not quoted, because it may be the URL itself. */
    private static String urlSecret(
            ClusterState state, String name, String flag, Function<Secret, Optional<String>> check) {
        var found = state.secretNamed(name);
        if (found.isEmpty() || Names.isEarlierVersion(name)) {
            throw ControlFailure.invalid(flag + ": secret not found: specify a secret that contains the URL");
        }
        var secret = found.get();
        check.apply(secret).ifPresent(problem -> {
            throw ControlFailure.invalid(flag + ": " + problem + " (secret " + Names.of(secret) + ")");
        });
        return Names.of(secret);
    }

    /** The cluster with its new spec and the resulting root. */
    private Cluster wanted(Cluster cluster, ClusterSpec spec) {
        ClusterSpecCheck.check(spec);
        try {
            var updated = roots.update(cluster, spec).toBuilder();
            updated.getSpecBuilder().getAnnotationsBuilder().setName(ClusterSettings.NAME);
            return updated.build();
        } catch (TrustFailure e) {
            throw e.temporary()
                    ? ControlFailure.unavailable(String.valueOf(e.getMessage()))
                    : ControlFailure.invalid(String.valueOf(e.getMessage()));
        }
    }

    /**
     * The key-encryption key exists only while autolock is on. It is made only for a request that turns autolock on or
     * asks for a rotation, because only the sender of such a request reads the new key. A new one also needs a new data key: the current data
     * key was stored on disks under a key that is no longer valid.
     */
    private void lock(Cluster.Builder updated, Cluster stored, boolean rotate) {
        if (!updated.getSpec().getAutolock()) {
            if (rotate) {
                throw ControlFailure.precondition(
                        stored.getUnlockKey().isEmpty()
                                ? "cannot rotate because autolock is not turned on"
                                : "cannot rotate because the spec that was sent would turn autolock off: set EncryptionConfig.AutoLockManagers in it");
            }
            updated.clearUnlockKey();
        } else if (rotate || stored.getUnlockKey().isEmpty()) {
            updated.setUnlockKey(UnlockKey.create(secureRandom).key());
            updated.getDataKeyRotationBuilder()
                    .setWanted(stored.getDataKeyRotation().getWanted() + 1);
        }
    }
}
