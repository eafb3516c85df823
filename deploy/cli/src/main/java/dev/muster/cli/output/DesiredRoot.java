package dev.muster.cli.output;

import com.google.protobuf.ByteString;
import dev.muster.api.Cluster;
import dev.muster.api.Node;
import dev.muster.cli.command.CommandFailure;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.util.Base64;

/**
 * The root certificate that a cluster has or is rotating to, and the rotation status of its nodes.
 *
 * @param trusted the certificate that nodes trust now, in PEM; during a rotation this is still the old one
 * @param pem the desired certificate
 * @param publicKey its key as base64 of DER, the form in which nodes report the issuer of their certificates
 */
public record DesiredRoot(ByteString trusted, ByteString pem, String publicKey) {

    public static DesiredRoot of(Cluster cluster) {
        var root = cluster.getRootCa();
        var desired = root.hasRotation() ? root.getRotation().getCertificatePem() : root.getCertificatePem();
        return new DesiredRoot(root.getCertificatePem(), desired, publicKey(desired.toByteArray()));
    }

    private static String publicKey(byte[] pem) {
        try {
            var certificate =
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
            return Base64.getEncoder().encodeToString(certificate.getPublicKey().getEncoded());
        } catch (GeneralSecurityException failure) {
            throw new CommandFailure("the managers' root certificate cannot be read: " + failure.getMessage());
        }
    }

    /** Whether the node's own certificate is signed with the desired root's key. */
    public boolean signed(Node node) {
        return node.getDescription().getCertificateIssuerPublicKey().equals(publicKey);
    }

    /** Whether the node trusts the desired root. */
    public boolean isTrustedBy(Node node) {
        return node.getDescription().getTrustRootPem().equals(pem.toStringUtf8());
    }

    /** The node's TLS status, as {@code node ls} shows it. */
    public String status(Node node) {
        String known = node.getDescription().getTrustRootPem();
        if (known.isEmpty()) {
            return "Unknown";
        }
        return signed(node) && known.equals(trusted.toStringUtf8()) ? "Ready" : "Needs Rotation";
    }
}
