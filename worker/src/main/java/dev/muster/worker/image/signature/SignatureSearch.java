package dev.muster.worker.image.signature;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.muster.api.TrustedKey;
import dev.muster.api.image.SigningKeys;
import dev.muster.oci.MediaTypes;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.ImageFailure.Kind;
import dev.muster.worker.image.format.ImageDocuments;
import dev.muster.worker.image.registry.RegistryEndpoint;
import dev.muster.worker.image.registry.RegistryRefusal;
import dev.muster.worker.image.registry.RegistryRepository;
import dev.muster.worker.image.registry.RegistrySession;
import dev.muster.worker.image.registry.ShortResponse;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Looks for a signature of one digest wherever cosign puts them. One good signature is enough, so a place that cannot be
 * read matters only if no other has one. For one search and one thread.
 */
final class SignatureSearch {
    /** A bundle takes two reads, a signature of the older format one. */
    private static final int MAX_READS = 64;

    /** A signature has under 1 KiB, or about 10 with the proof of a transparency log. */
    private static final int MAX_SIGNATURE_BYTES = 256 << 10;

    private static final int MAX_INDEX_BYTES = 1 << 20;

    /** Of the list of referrers. Registries put 50 to 1,000 on a page. */
    private static final int MAX_PAGES = 20;

    private static final Pattern NEXT_PAGE = Pattern.compile("(\\?[\\w.~%=&+/:,;@!$*-]++)>\\s*+;\\s*+rel=\"?next");

    private final RegistryRepository registry;
    private final String digest;
    private final List<TrustedKey> keys;
    private Optional<TrustedKey> signer = Optional.empty();
    private Optional<ImageFailure> failure = Optional.empty();
    private String reason = "its registry has no signature for it";
    private int reads;
    private boolean morePages;

    private interface Step {
        void run() throws InterruptedException;
    }

    SignatureSearch(RegistryRepository registry, String digest, List<TrustedKey> keys) {
        this.registry = registry;
        this.digest = digest;
        this.keys = keys;
    }

    /** The key that has signed the digest. Fails with NOT_FOUND if the registry shows no such signature. */
    TrustedKey signer() throws InterruptedException {
        var tag = digest.replace(':', '-');
        attempt(() -> bundles(referrers()));
        attempt(() -> bundles(document(tag)));
        attempt(() -> layers(document(tag + ".sig")));
        if (reads > MAX_READS || morePages) {
            reason = "it has too many signatures to read them all, and none of those read matches a key of the rule";
        }
        return signer.orElseThrow(() -> failure.orElseGet(
                () -> new ImageFailure(Kind.NOT_FOUND, reason + ". Sign it with `cosign sign --key`")));
    }

    private void attempt(Step step) throws InterruptedException {
        if (signer.isPresent() || ++reads > MAX_READS) {
            return;
        }
        try {
            step.run();
        } catch (ImageFailure e) {
            if (e.getCause() instanceof IOException && !(e.getCause() instanceof RegistryRefusal) && e.temporary()) {
                // Each further request would wait as long.
                throw e;
            }
            if (e.kind() != Kind.NOT_FOUND) {
                failure = Optional.of(e);
            }
        }
    }

    private JsonNode document(String reference) throws InterruptedException {
        return ImageDocuments.parse(registry.manifest(reference).bytes());
    }

    /** Registries without this API refuse it in many ways. An empty list fails too, so that a mirror's is not final. */
    private JsonNode referrers() throws InterruptedException {
        return registry.ask(RegistryEndpoint.Capability.PULL, "signatures", session -> {
            var index = JsonNodeFactory.instance.objectNode();
            var entries = index.putArray("manifests");
            var query = Optional.of("");
            for (int page = 0; query.isPresent() && page < MAX_PAGES; page++) {
                var response = session.send(
                        "GET", "referrers/" + digest + query.get(), Map.of("Accept", MediaTypes.OCI_INDEX));
                try (var body = response.body()) {
                    if (page == 0 && response.statusCode() / 100 == 4) {
                        break;
                    }
                    registry.require(session, response, 200);
                    ImageDocuments.parse(ShortResponse.read(body, MAX_INDEX_BYTES, RegistrySession.ANSWER_LIMIT))
                            .path("manifests")
                            .valueStream()
                            .filter(SignatureSearch::mayBeBundle)
                            .forEach(entries::add);
                }
                query = nextQuery(response.headers());
                morePages = query.isPresent();
            }
            if (entries.isEmpty()) {
                throw new ImageFailure(Kind.NOT_FOUND, "no referrers");
            }
            return index;
        });
    }

    /** Only the query of the link is used, so a registry cannot lead the search elsewhere. */
    private static Optional<String> nextQuery(HttpHeaders headers) {
        return headers.allValues("Link").stream()
                .map(NEXT_PAGE::matcher)
                .filter(Matcher::find)
                .map(link -> link.group(1).replaceAll("%(?!\\p{XDigit}{2})", "%25"))
                .findFirst();
    }

    /** Registries could filter by type, but attestations have that of signatures, and some signatures have none. */
    private static boolean mayBeBundle(JsonNode entry) {
        var type = entry.path("artifactType").asText(CosignFormats.BUNDLE);
        var predicate = entry.path("annotations")
                .path("dev.sigstore.bundle.predicateType")
                .asText(CosignFormats.PREDICATE);
        // Under the fallback tag, cosign gives its bundles the empty type.
        return (type.startsWith(CosignFormats.BUNDLE) || type.equals("application/vnd.oci.empty.v1+json"))
                && predicate.equals(CosignFormats.PREDICATE);
    }

    private void bundles(JsonNode index) throws InterruptedException {
        for (var entry : newestFirst(index.path("manifests"))) {
            if (mayBeBundle(entry)) {
                attempt(() -> layers(document(ImageDocuments.descriptor(entry).digest())));
            }
        }
    }

    private void layers(JsonNode manifest) throws InterruptedException {
        for (var layer : newestFirst(manifest.path("layers"))) {
            var blob = ImageDocuments.descriptor(layer);
            if (CosignFormats.mayBeSignature(blob.mediaType()) && blob.size() <= MAX_SIGNATURE_BYTES) {
                attempt(() -> CosignFormats.read(layer, registry.smallBlob(blob.digest(), blob.size()))
                        .ifPresent(this::verify));
            }
        }
    }

    private static List<JsonNode> newestFirst(JsonNode list) {
        return list.valueStream().toList().reversed();
    }

    private void verify(CosignFormats.Claim claim) {
        if (claim.digests().contains(digest)) {
            signer = keys.stream()
                    .filter(key -> SigningKeys.verifies(key, claim.text(), claim.signature()))
                    .findFirst();
            reason = "it is not signed with a key of the rule (" + SigningKeys.shortIds(keys) + ")";
        } else {
            reason = "its signature is for another digest";
        }
    }
}
