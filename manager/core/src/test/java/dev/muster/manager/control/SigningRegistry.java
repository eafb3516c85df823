package dev.muster.manager.control;

import com.google.protobuf.ByteString;
import dev.muster.api.SetTrustRuleRequest;
import dev.muster.api.TrustedKey;
import dev.muster.api.VerifiedSignature;
import dev.muster.api.image.ImageReference;
import dev.muster.api.image.SigningKeys;
import dev.muster.api.image.TrustRules;
import dev.muster.manager.control.service.ImageResolver;
import dev.muster.manager.image.registry.Signatures;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/** A registry whose tags and signatures a test sets. The tag "a" has the digest of 64 a's, unless it is moved. */
public final class SigningRegistry implements ImageResolver {
    public static final String KEY = newKey();
    public static final String OTHER_KEY = newKey();

    public final Map<String, String> moved = new HashMap<>();
    public final Set<String> signed = new HashSet<>(Set.of(digest("a"), digest("b")));
    public final Map<String, String> local = new HashMap<>();
    public final List<String> configs = new ArrayList<>();
    public final List<Signatures.Question> questions = new CopyOnWriteArrayList<>();
    public boolean down;

    private static String newKey() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return SigningKeys.pem(TrustedKey.newBuilder()
                    .setDer(ByteString.copyFrom(
                            generator.generateKeyPair().getPublic().getEncoded()))
                    .build());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    public static String digest(String tag) {
        return "sha256:" + tag.repeat(64);
    }

    public static SetTrustRuleRequest rule(String pattern, String... keys) {
        return SetTrustRuleRequest.newBuilder()
                .setName(pattern)
                .addAllKeys(List.of(keys))
                .build();
    }

    private ImageReference pinned(ImageReference image) {
        return image.withDigest(
                image.digest().orElseGet(() -> digest(moved.getOrDefault(image.reference(), image.reference()))));
    }

    @Override
    public ImageResolver.Resolution resolve(String image, String registryAuth) {
        return down
                ? new ImageResolver.Unresolved("no answer")
                : new ImageResolver.Resolved(pinned(ImageReference.parse(image)).familiar(), List.of());
    }

    @Override
    public Optional<String> localId(String image) {
        return Optional.ofNullable(local.get(image));
    }

    @Override
    public Signatures signatures() {
        return question -> {
            questions.add(question);
            var signature = VerifiedSignature.newBuilder()
                    .setRepository(TrustRules.repository(question.image()))
                    .setDigest(pinned(question.image()).reference())
                    .setKeyId(SigningKeys.parse(KEY).getFirst().getId())
                    .build();
            return !down
                            && signed.contains(signature.getDigest())
                            && TrustRules.hasKey(question.rule(), signature.getKeyId())
                    ? new Signatures.Signed(signature, configs)
                    : new Signatures.Unsigned(down ? "no answer" : "no signature");
        };
    }
}
