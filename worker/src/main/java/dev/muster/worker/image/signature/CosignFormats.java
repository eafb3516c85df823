package dev.muster.worker.image.signature;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.muster.worker.image.ImageFailure;
import dev.muster.worker.image.format.ImageDocuments;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Reads what cosign signs: "simple signing" up to its version 2, and Sigstore's bundles since 3. Pure. */
final class CosignFormats {
    static final String BUNDLE = "application/vnd.dev.sigstore.bundle";

    /** Bundles with other predicates are attestations, such as a scan's report, which approve nothing. */
    static final String PREDICATE = "https://sigstore.dev/cosign/sign/v1";

    private static final String SIMPLE = "application/vnd.dev.cosign.simplesigning.v1+json";
    private static final String STATEMENT = "application/vnd.in-toto+json";

    private CosignFormats() {}

    /** A signature that is not verified yet, with the signed text and the digests that this names. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Claim(byte[] text, byte[] signature, List<String> digests) {}

    static boolean mayBeSignature(String layerType) {
        return layerType.equals(SIMPLE) || layerType.startsWith(BUNDLE);
    }

    /** Empty if the layer is no signature of an image. */
    static Optional<Claim> read(JsonNode layer, byte[] content) {
        return layer.path("mediaType").asText().equals(SIMPLE) ? simple(layer, content) : bundle(content);
    }

    private static Optional<Claim> simple(JsonNode layer, byte[] payload) {
        var critical = ImageDocuments.parse(payload).path("critical");
        if (!critical.path("type").asText().equals("cosign container image signature")) {
            return Optional.empty();
        }
        return Optional.of(new Claim(
                payload,
                decoded(layer.path("annotations").path("dev.cosignproject.cosign/signature")),
                List.of(critical.path("image").path("docker-manifest-digest").asText())));
    }

    /** A bundle's DSSE envelope has exactly one signature, which covers a header and the payload. */
    private static Optional<Claim> bundle(byte[] bundle) {
        var envelope = ImageDocuments.parse(bundle).path("dsseEnvelope");
        var payload = decoded(envelope.path("payload"));
        var statement = ImageDocuments.parse(payload);
        if (!statement.path("predicateType").asText().equals(PREDICATE)) {
            return Optional.empty();
        }
        var digests = new ArrayList<String>();
        for (var subject : statement.path("subject")) {
            subject.path("digest")
                    .properties()
                    .forEach(each ->
                            digests.add(each.getKey() + ":" + each.getValue().asText()));
        }
        var header = "DSSEv1 " + STATEMENT.length() + " " + STATEMENT + " " + payload.length + " ";
        var text = ByteString.copyFromUtf8(header).concat(ByteString.copyFrom(payload));
        return Optional.of(new Claim(
                text.toByteArray(), decoded(envelope.path("signatures").path(0).path("sig")), digests));
    }

    private static byte[] decoded(JsonNode base64) {
        try {
            return Base64.getDecoder().decode(base64.asText());
        } catch (IllegalArgumentException e) {
            throw new ImageFailure(ImageFailure.Kind.CORRUPT, "one of its signatures is damaged", e);
        }
    }
}
