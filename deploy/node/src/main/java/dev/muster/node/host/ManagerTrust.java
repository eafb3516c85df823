package dev.muster.node.host;

import dev.muster.api.ClusterLogin;
import dev.muster.api.TrustRule;
import dev.muster.api.image.ImageReference;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.SharedImages;
import dev.muster.manager.state.query.TrustedImages;
import dev.muster.worker.image.local.NodeTrust;
import java.util.Optional;

/** Answers from a manager's state when its node checks the signature of a stand-alone container's image. Pure. */
public record ManagerTrust(ClusterState state) implements NodeTrust.ManagerFacts {
    @Override
    public Optional<String> login(ImageReference image) {
        return state.loginFor(image.toString()).map(ClusterLogin::getAuth);
    }

    @Override
    public boolean isSharedSigned(ImageReference image, TrustRule rule) {
        return SharedImages.find(state, image)
                .flatMap(shared -> TrustedImages.signature(shared, image, rule))
                .isPresent();
    }
}
