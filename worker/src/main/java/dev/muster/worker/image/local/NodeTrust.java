package dev.muster.worker.image.local;

import dev.muster.api.TrustRule;
import dev.muster.api.VerifiedSignature;
import dev.muster.api.image.ImageReference;
import dev.muster.api.image.TrustRules;
import dev.muster.worker.image.ClusterLogins;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.registry.RegistryPurpose;
import dev.muster.worker.image.signature.ImageSignatures;
import dev.muster.worker.image.store.ImageRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Applies the cluster's trust rules to what users pull and run on this node. A request for a container has no
 * credentials, so the key that was verified is noted on the image's record. Thread-safe.
 */
public final class NodeTrust {
    /** What only a manager knows. */
    public interface ManagerFacts {
        /** The cluster's credentials for the image's registry. */
        Optional<String> login(ImageReference image);

        /** Whether the image is a shared one, with a signature that the rule accepts. */
        boolean isSharedSigned(ImageReference image, TrustRule rule);
    }

    private final ImageRecords records;
    private final ImageSignatures signatures;
    private final ClusterLogins logins;
    private volatile Supplier<List<TrustRule>> rules = List::of;
    private volatile Supplier<Optional<ManagerFacts>> manager = Optional::empty;

    NodeTrust(ImageParts parts, ClusterLogins logins) {
        this.records = parts.records();
        this.signatures = new ImageSignatures(parts.registries());
        this.logins = logins;
    }

    public void useRules(Supplier<List<TrustRule>> source) {
        rules = source;
    }

    /** The source gives nothing while this node is no manager. */
    public void useManager(Supplier<Optional<ManagerFacts>> source) {
        manager = source;
    }

    /** Refuses a pull before it moves a name to an image that may not run. Empty if the image needs no signature. */
    Optional<VerifiedSignature> verify(ImageReference image, String registryAuth) throws InterruptedException {
        var rule = TrustRules.matching(rules.get(), image.toString());
        try {
            return rule.isEmpty() ? Optional.empty() : Optional.of(ask(image, rule.get(), registryAuth));
        } catch (ImageFailure e) {
            throw refusal(image, rule.orElseThrow(), String.valueOf(e.getMessage()));
        }
    }

    void note(ImageReference image, VerifiedSignature signature) {
        records.markSigned(image.name() + "@" + signature.getDigest(), signature.getKeyId());
    }

    /** Refuses a container if some of these names of its image have a rule, and none of them is signed. */
    void require(List<ImageReference> pinnedNames) {
        var refusals = new ArrayList<ImageFailure>();
        for (var image : pinnedNames) {
            var rule = TrustRules.matching(rules.get(), image.toString());
            try {
                if (rule.isPresent()) {
                    require(image, rule.get());
                    return;
                }
            } catch (ImageFailure e) {
                refusals.add(refusal(
                        image,
                        rule.orElseThrow(),
                        e.kind() == Kind.UNAUTHORIZED
                                ? "its registry shows signatures only with credentials. Pull the image, which checks it with yours"
                                : String.valueOf(e.getMessage())));
            }
        }
        if (!refusals.isEmpty()) {
            throw refusals.getFirst();
        }
    }

    private void require(ImageReference pinned, TrustRule rule) {
        var facts = manager.get();
        if (records.get(ImageFinder.name(pinned))
                        .filter(record -> TrustRules.hasKey(rule, ImageRecords.signer(record)))
                        .isPresent()
                || facts.filter(known -> known.isSharedSigned(pinned, rule)).isPresent()) {
            return;
        }
        try {
            note(
                    pinned,
                    logins.ask(
                            pinned,
                            facts.flatMap(known -> known.login(pinned)).orElse(""),
                            auth -> ask(pinned, rule, auth)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ImageFailure(Kind.UNREACHABLE, "interrupted while querying its registry");
        }
    }

    private VerifiedSignature ask(ImageReference image, TrustRule rule, String auth) throws InterruptedException {
        return signatures.verify(image, rule.getKeysList(), auth, RegistryPurpose.PULL);
    }

    private static ImageFailure refusal(ImageReference image, TrustRule rule, String reason) {
        return new ImageFailure(Kind.UNSIGNED, TrustRules.refusal(rule, image.toString(), reason));
    }
}
