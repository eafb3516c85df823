package dev.muster.manager.route.certificates;

import com.google.protobuf.Message;
import dev.muster.api.CertificateIssuer;
import dev.muster.api.Meta;
import dev.muster.manager.loop.LeaderJob.NotStored;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.ProposalResult;
import dev.muster.manager.state.object.StoredObjects;
import dev.muster.manager.state.proposal.Proposer;
import java.time.InstantSource;
import java.util.Optional;

/** Writes certificates and issuers, or throws {@link NotStored}. Any thread. */
record CertificateStore(ClusterStates states, Proposer proposer, InstantSource clock) {
    /** Writes an object unless it is unchanged, and returns its new meta. */
    Meta put(Message object) {
        var key = StoredObjects.key(object);
        if (!states.current().object(key).equals(Optional.of(object))) {
            require(write(object));
        }
        return StoredObjects.meta(states.current().object(key).orElseThrow());
    }

    /** Writes an issuer unless another run has just done so, and returns the one that is stored. */
    CertificateIssuer putFirst(CertificateIssuer issuer) {
        var result = write(issuer);
        var stored = states.current().issuers().getOrDefault(issuer.getId(), issuer);
        if (!(result instanceof ProposalResult.Rejected) || stored.getMeta().equals(issuer.getMeta())) {
            require(result);
        }
        return stored;
    }

    void delete(Message object) {
        require(proposer.propose(changes().delete(object).build()));
    }

    private ProposalResult write(Message object) {
        boolean isNew = StoredObjects.meta(object).getVersion() == 0;
        return proposer.propose((isNew ? changes().create(object) : changes().update(object)).build());
    }

    private ChangeSetBuilder changes() {
        return new ChangeSetBuilder(clock.instant(), "certificates");
    }

    private static void require(ProposalResult result) {
        if (!result.accepted()) {
            throw new NotStored(result.message());
        }
    }
}
