package dev.muster.manager.control.backup;

import dev.muster.api.BackupTarget;
import dev.muster.api.GetBackupTargetRequest;
import dev.muster.api.GetBackupTargetResponse;
import dev.muster.api.RemoveBackupTargetRequest;
import dev.muster.api.RemoveBackupTargetResponse;
import dev.muster.api.Repository;
import dev.muster.api.SetBackupTargetRequest;
import dev.muster.api.SetBackupTargetResponse;
import dev.muster.api.TargetPasswords;
import dev.muster.api.Timestamps;
import dev.muster.manager.control.request.ControlFailure;
import dev.muster.manager.control.request.Lookup;
import dev.muster.manager.control.request.Redaction;
import dev.muster.manager.control.request.Transactions;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.storage.Operations;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.stream.Stream;

/** The calls about the cluster's backup target. A target is stored only after both of its repositories were opened or created. */
public final class BackupTargets {
    private static final int PASSWORD_BYTES = 20;

    private final Transactions transactions;
    private final Repositories repositories;
    private final InstantSource clock;
    private final SecureRandom random;

    public BackupTargets(
            Transactions transactions, Repositories repositories, InstantSource clock, SecureRandom random) {
        this.transactions = transactions;
        this.repositories = repositories;
        this.clock = clock;
        this.random = random;
    }

    public GetBackupTargetResponse get(GetBackupTargetRequest request) {
        var cluster = Redaction.shown(Lookup.cluster(transactions.read()));
        var response = GetBackupTargetResponse.newBuilder();
        return (cluster.hasBackupTarget() ? response.setTarget(cluster.getBackupTarget()) : response).build();
    }

    public RemoveBackupTargetResponse remove(RemoveBackupTargetRequest request) {
        transactions.commit("RemoveBackupTarget", (state, changes) -> {
            var cluster = Lookup.cluster(state);
            if (!cluster.hasBackupTarget()) {
                throw ControlFailure.precondition("the cluster has no backup target");
            }
            return changes.update(cluster.toBuilder().clearBackupTarget().build());
        });
        return RemoveBackupTargetResponse.getDefaultInstance();
    }

    public SetBackupTargetResponse set(SetBackupTargetRequest request) {
        var address = new TargetAddress(request.getAddress());
        var read = transactions.read();
        var known = at(address, read);
        var credentials = request.getCredentials().isEmpty()
                ? known.getState().getVariablesMap()
                : TargetCredentials.parse(
                        Lookup.secret(read, request.getCredentials()).getSpec().getData());
        var variables = TargetCredentials.with(credentials, request.getVariablesMap());
        var present = Lookup.cluster(read).getBackupTarget();
        // Repositories that open with the present passwords are a copy of the present target.
        boolean copy = !request.hasPasswords()
                && !known.hasState()
                && present.hasState()
                && repositories.open(address.state(present.getState().getPassword(), variables))
                        == Repositories.Found.OPENED;
        var kept = copy ? present : known;
        boolean generated = !request.hasPasswords() && !kept.hasState();
        var passwords = request.hasPasswords()
                ? request.getPasswords()
                : TargetPasswords.newBuilder()
                        .setVolumes(generated ? password() : kept.getVolumes().getPassword())
                        .setState(generated ? password() : kept.getState().getPassword())
                        .build();
        var volumes = address.volumes(passwords.getVolumes(), variables);
        var state = address.state(passwords.getState(), variables);
        if (passwords.getVolumes().equals(passwords.getState())) {
            throw ControlFailure.invalid(
                    "the two passwords must differ: workers get the password for volumes, and the state contains the"
                            + " cluster's keys");
        }
        // Both are examined first, so that a refusal leaves nothing at the target.
        var missing = Stream.of(volumes, state)
                .filter(one -> isMissing(one, generated))
                .toList();
        missing.forEach(repositories::create);
        transactions.commit("SetBackupTarget", (now, changes) -> {
            var target = at(address, now).toBuilder()
                    .setAddress(address.text())
                    .setVolumes(volumes)
                    .setState(state)
                    .setSetAt(Timestamps.of(clock.instant()))
                    // The leader then sends the state, with these credentials and passwords.
                    .clearStateSentAt()
                    .clearStateFailure();
            Operations.withRepository(now, volumes, copy && !missing.contains(volumes))
                    .forEach(changes::update);
            return changes.update(
                    Lookup.cluster(now).toBuilder().setBackupTarget(target).build());
        });
        var response = SetBackupTargetResponse.newBuilder();
        return (generated ? response.setPasswords(passwords) : response).build();
    }

    /** The stored target if it has the address, else an empty one. */
    private static BackupTarget at(TargetAddress address, ClusterState state) {
        var target = Lookup.cluster(state).getBackupTarget();
        return address.isOf(target) ? target : BackupTarget.getDefaultInstance();
    }

    private boolean isMissing(Repository repository, boolean generated) {
        return switch (repositories.open(repository)) {
            case NOTHING -> true;
            case OPENED -> false;
            case WRONG_PASSWORD ->
                throw ControlFailure.invalid(
                        generated
                                ? "there is already a repository at " + repository.getAddress()
                                        + ": pass its passwords with --password-stdin, or choose another address"
                                : "wrong password for the repository " + repository.getAddress()
                                        + ": pass the correct passwords with --password-stdin");
        };
    }

    private String password() {
        var bytes = new byte[PASSWORD_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
