package dev.muster.manager.control.service;

import dev.muster.api.ClusterLogin;
import dev.muster.api.image.RegistryNames;
import dev.muster.manager.state.ChangeSetBuilder;
import dev.muster.manager.state.ClusterStates;
import dev.muster.manager.state.proposal.Proposer;
import java.time.InstantSource;
import java.util.Optional;

/** Resolves an image with the cluster's login to its registry first, then with the given credentials. Any thread. */
public record LoginResolver(ImageResolver registries, ClusterStates states, Proposer proposer, InstantSource clock)
        implements ImageResolver {

    @Override
    public Resolution resolve(String image, String registryAuth) {
        var login = states.current().loginFor(image);
        if (login.isEmpty()) {
            return registries.resolve(image, registryAuth);
        }
        var first = registries.resolve(image, login.get().getAuth());
        if (first instanceof Refused(String reason)) {
            noteRefusal(login.get());
            // Also without credentials: a public image needs none, and a wrong password is refused even for that.
            var second = registries.resolve(image, registryAuth);
            return second instanceof Resolved ? second : new Refused(reason + ". " + RegistryNames.LOGIN_TRIED);
        }
        // Some registries say that an image is missing to those who may not read it.
        if (first instanceof Missing && !registryAuth.isEmpty()) {
            var second = registries.resolve(image, registryAuth);
            return second instanceof Refused ? first : second;
        }
        return first;
    }

    @Override
    public Resolution head(String image, String registryAuth) {
        return new LoginResolver(registries::head, states, proposer, clock).resolve(image, registryAuth);
    }

    /** Asks the leader to check and renew the login. There is at most one such write between two checks. */
    private void noteRefusal(ClusterLogin login) {
        if (!login.getStatus().getRefused()) {
            var noted = login.toBuilder();
            noted.getStatusBuilder().setRefused(true);
            // If the login has changed meanwhile, the refusal is out of date. Any other loss is made up by the next
            // one.
            var _ = proposer.propose(new ChangeSetBuilder(clock.instant(), "registry-refusal")
                    .update(noted.build())
                    .build());
        }
    }

    @Override
    public Optional<String> localId(String image) {
        return registries.localId(image);
    }
}
