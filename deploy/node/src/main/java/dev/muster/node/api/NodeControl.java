package dev.muster.node.api;

import dev.muster.api.BackupResponse;
import dev.muster.api.ConfirmBackupResponse;
import dev.muster.api.InitRequest;
import dev.muster.api.InitResponse;
import dev.muster.api.JoinRequest;
import dev.muster.api.JoinResponse;
import dev.muster.api.LeaveRequest;
import dev.muster.api.LeaveResponse;
import dev.muster.api.LocalNodeState;
import dev.muster.api.MigrationsResponse;
import dev.muster.api.NodeInfoRequest;
import dev.muster.api.NodeInfoResponse;
import dev.muster.api.NodeRole;
import dev.muster.api.PlanMigrationRequest;
import dev.muster.api.PlanMigrationResponse;
import dev.muster.api.RestoreRequest;
import dev.muster.api.RestoreResponse;
import dev.muster.api.RestoreUploadRequest;
import dev.muster.api.RunMigrationRequest;
import dev.muster.api.SendStateResponse;
import dev.muster.api.SetAddressRequest;
import dev.muster.api.SetAddressResponse;
import dev.muster.api.UnlockRequest;
import dev.muster.api.UnlockResponse;
import dev.muster.docker.migration.SwarmReader;
import dev.muster.manager.ManagerLocked;
import dev.muster.manager.assembly.recovery.ManagerBackup;
import dev.muster.manager.control.migration.MigrationPlans;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.node.host.Host;
import dev.muster.node.member.AddressChange;
import dev.muster.node.member.ClusterPart;
import dev.muster.node.member.Member;
import dev.muster.node.member.Membership;
import dev.muster.node.member.Memberships;
import dev.muster.node.member.SwarmMessages;
import dev.muster.pki.EnrollmentFailure;
import dev.muster.pki.JoinToken;
import dev.muster.pki.UnlockKey;
import dev.muster.rpc.Requests;
import dev.muster.rpc.Responses;
import dev.muster.rpc.RpcCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Requests to the local daemon: the calls of {@code muster.v1.NodeControl}. Each call blocks until it is done, and
 * throws {@link ControlFailure} if it is refused.
 *
 * @param remote the reason why the API is not served over TCP; empty if there is none
 */
record NodeControl(Host host, ClusterPart part, Supplier<String> remote) {
    /** As in Docker. A manager that is catching up with a leader gets more time. */
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(20);

    /**
     * At startup the daemon waits this long for a manager without a majority. After that, a new cluster can be forced.
     */
    private static final Duration RESUME_TIMEOUT = Duration.ofSeconds(45);

    InitResponse init(InitRequest given) {
        boolean autolock = given.getAutolock() || given.getSpec().getAutolock();
        var request = given.toBuilder()
                .setSpec(given.getSpec().toBuilder().setAutolock(autolock))
                .build();
        Member member = change(
                request.getForceNewCluster() ? RESUME_TIMEOUT : Duration.ZERO,
                () -> request.getForceNewCluster() && !part.isFresh() ? force(request) : found(request));
        return InitResponse.newBuilder().setNodeId(member.identity().nodeId()).build();
    }

    private Member found(InitRequest request) {
        return part.enter(members -> members.found(
                Memberships.of(
                        host, request.getListenAddress(), request.getAdvertiseAddress(), request.getDataPathAddress()),
                request));
    }

    /** Locks the managers last: a recovery that fails must not leave the only state behind a key that nobody has seen. */
    private Member force(InitRequest request) {
        Member forced = part.force(request);
        if (request.getSpec().getAutolock()) {
            try {
                part.control().clusters().lock();
            } catch (ControlFailure e) {
                throw new ControlFailure(
                        e.code(),
                        "the new cluster runs, but locking it failed: " + e.getMessage()
                                + ". Run 'swarm update --autolock', then 'swarm unlock-key'");
            }
        }
        return forced;
    }

    JoinResponse join(JoinRequest request) {
        return change(Duration.ZERO, () -> {
            part.requireNone();
            if (JoinToken.parse(request.getToken()).isEmpty()) {
                throw ControlFailure.invalid(
                        "invalid join token: it must look like SWMTKN-1-DIGEST-SECRET, as 'swarm join-token'"
                                + " on a manager prints it");
            }
            if (request.getRemoteAddressesList().isEmpty()) {
                throw ControlFailure.invalid("the address of a manager is needed: HOST:2377");
            }
            Membership membership = Memberships.of(
                            host,
                            request.getListenAddress(),
                            request.getAdvertiseAddress(),
                            request.getDataPathAddress())
                    .withManagers(List.copyOf(request.getRemoteAddressesList()));
            Member joined = part.enter(members -> members.join(membership, request, JOIN_TIMEOUT));
            awaitJoined(joined);
            return JoinResponse.newBuilder()
                    .setNodeId(joined.identity().nodeId())
                    .setRole(joined.identity().role())
                    .build();
        });
    }

    private static void awaitJoined(Member joined) {
        boolean manager = joined.identity().role() == NodeRole.ROLE_MANAGER;
        if (!joined.awaitSession(JOIN_TIMEOUT) || (manager && !joined.awaitManager(JOIN_TIMEOUT))) {
            String why = joined.problem();
            throw ControlFailure.unavailable(
                    why.isEmpty() ? SwarmMessages.JOIN_TIMEOUT : SwarmMessages.JOIN_TIMEOUT + " Last error: " + why);
        }
    }

    LeaveResponse leave(LeaveRequest request) {
        return change(Duration.ZERO, () -> {
            boolean locked = part.state() == LocalNodeState.LOCAL_LOCKED;
            boolean broken = part.state() == LocalNodeState.LOCAL_ERROR || locked;
            if (part.member().isEmpty() && !broken) {
                throw ControlFailure.unavailable(SwarmMessages.NO_MEMBER);
            }
            if (locked && !request.getForce()) {
                throw ControlFailure.unavailable(SwarmMessages.LEAVE_LOCKED);
            }
            if (part.isManager() && !request.getForce()) {
                throw ControlFailure.unavailable(LeaveWarning.of(part.states()));
            }
            return LeaveResponse.newBuilder()
                    .setKeptStates(part.leave().map(Path::toString).orElse(""))
                    .build();
        });
    }

    SetAddressResponse setAddress(SetAddressRequest request) {
        return change(RESUME_TIMEOUT, () -> new AddressChange(host, part).run(request));
    }

    UnlockResponse unlock(UnlockRequest request) {
        return change(Duration.ZERO, () -> {
            if (part.state() == LocalNodeState.LOCAL_INACTIVE) {
                throw ControlFailure.unavailable(SwarmMessages.NO_MEMBER);
            }
            if (part.state() != LocalNodeState.LOCAL_LOCKED) {
                throw new ControlFailure(RpcCode.ALREADY_EXISTS, SwarmMessages.NOT_LOCKED);
            }
            UnlockKey key = UnlockKey.parse(request.getKey().strip())
                    .orElseThrow(() -> ControlFailure.invalid(
                            "invalid unlock key: it must look like SWMKEY-1-KEY, as 'swarm unlock-key'"
                                    + " on another manager prints it"));
            try {
                part.unlock(key);
            } catch (ManagerLocked e) {
                throw new ControlFailure(RpcCode.UNAUTHENTICATED, SwarmMessages.WRONG_UNLOCK_KEY);
            }
            return UnlockResponse.getDefaultInstance();
        });
    }

    /**
     * Sends a backup in pieces as it is made.
     *
     * @throws IOException when the caller has disconnected
     */
    void backup(Responses<BackupResponse> responses) throws IOException {
        part.control();
        ClusterBackups.send(
                part.manager().orElseThrow(() -> ControlFailure.unavailable(SwarmMessages.PREPARING)), responses);
    }

    SendStateResponse sendState() {
        var cluster = part.control().stateRecords().read().cluster().orElseThrow();
        part.member()
                .flatMap(Member::saver)
                .orElseThrow(() -> ControlFailure.unavailable(SwarmMessages.PREPARING))
                .send();
        return SendStateResponse.newBuilder()
                .setAddress(cluster.getBackupTarget().getAddress())
                .build();
    }

    ConfirmBackupResponse confirmBackup() {
        part.control()
                .clusters()
                .recordBackup(host.facts().hostname(), host.sources().clock().instant());
        return ConfirmBackupResponse.getDefaultInstance();
    }

    RestoreResponse restore(RestoreRequest request) {
        if (!request.hasFrom()) {
            return restoreFile(request);
        }
        part.requireNone();
        return UploadedBackup.restoreFetched(host.options().dataDir, request, this::restoreFile);
    }

    private RestoreResponse restoreFile(RestoreRequest request) {
        return change(Duration.ZERO, () -> {
            part.requireNone();
            ManagerBackup backup = ClusterBackups.read(request, host.sources());
            Membership membership = Memberships.of(
                    host, request.getListenAddress(), request.getAdvertiseAddress(), request.getDataPathAddress());
            var warning = ClusterBackups.restoreImages(request, backup, host.options().dataDir);
            Member restored = part.enter(members -> members.restore(membership, backup));
            return ClusterBackups.restored(request, backup, restored.identity(), warning);
        });
    }

    /**
     * Receives a backup in pieces and restores it.
     *
     * @throws IOException when the caller has disconnected
     */
    RestoreResponse restoreUpload(Requests<RestoreUploadRequest> requests) throws IOException {
        part.requireNone();
        return UploadedBackup.restore(host.options().dataDir, requests, this::restoreFile);
    }

    private <R> R change(Duration timeout, Supplier<R> change) {
        try {
            return part.change(timeout, change);
        } catch (EnrollmentFailure e) {
            RpcCode code = e.temporary() ? RpcCode.UNAVAILABLE : RpcCode.INVALID_ARGUMENT;
            throw new ControlFailure(code, String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw ControlFailure.invalid(String.valueOf(e.getMessage()));
        }
    }

    PlanMigrationResponse planMigration(PlanMigrationRequest request) {
        var docker = host.worker().docker();
        var swarm = SwarmReader.read(docker);
        return part.isFresh()
                ? MigrationPlans.alone(
                        swarm, request, docker::inspect, host.sources().secureRandom())
                : part.control().migrationPlans().plan(swarm, request);
    }

    MigrationsResponse runMigration(RunMigrationRequest request) {
        return part.control()
                .migrationPlans()
                .run(SwarmReader.read(host.worker().docker()), request);
    }

    NodeInfoResponse nodeInfoAsAsked(NodeInfoRequest request) {
        var answer = nodeInfo().toBuilder();
        if (request.getPrograms()) {
            LocalPrograms.add(answer, host, part);
        }
        return answer.build();
    }

    NodeInfoResponse nodeInfo() {
        var status = LocalStatus.of(host, part);
        String missing = remote.get();
        return missing.isEmpty()
                ? status
                : status.toBuilder().addWarnings(missing).build();
    }
}
