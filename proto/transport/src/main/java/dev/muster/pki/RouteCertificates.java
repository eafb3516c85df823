package dev.muster.pki;

import java.io.IOException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/** Server certificates for one host name, and the requests for them. */
public final class RouteCertificates {
    /** RFC 5280. A longer name is only an alternative name. */
    private static final int MAX_COMMON_NAME = 64;

    private RouteCertificates() {}

    public static X509Certificate issue(
            CertificateAuthority root, PublicKey key, String host, Instant now, Duration lifetime) {
        var purpose = new CertificateAuthority.Purpose(
                subject(host).addRDN(BCStyle.O, "Muster").build(),
                names(host),
                new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        return root.issue(key, purpose, now, lifetime);
    }

    /** A signing request (PKCS#10) in DER. */
    public static byte[] request(KeyPair keys, String host, SecureRandom random) {
        try {
            return new JcaPKCS10CertificationRequestBuilder(subject(host).build(), keys.getPublic())
                    .addAttribute(
                            PKCSObjectIdentifiers.pkcs_9_at_extensionRequest,
                            new Extensions(Extension.create(Extension.subjectAlternativeName, false, names(host))))
                    .build(new JcaContentSignerBuilder(NodeKeys.SIGNATURE)
                            .setSecureRandom(random)
                            .build(keys.getPrivate()))
                    .getEncoded();
        } catch (OperatorCreationException | IOException e) {
            throw new PkiFailure("could not build a certificate request for " + host, e);
        }
    }

    public static boolean isForKey(X509Certificate certificate, byte[] keyPem) {
        return NodeKeys.match(Pem.readSigningKey(keyPem), certificate.getPublicKey());
    }

    private static X500NameBuilder subject(String host) {
        var subject = new X500NameBuilder(BCStyle.INSTANCE);
        return host.length() > MAX_COMMON_NAME ? subject : subject.addRDN(BCStyle.CN, host);
    }

    private static GeneralNames names(String host) {
        return new GeneralNames(new GeneralName(GeneralName.dNSName, host));
    }
}
