package datapunk.lake.edge;

import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/** A certificate for a new P-256 key, before it is signed. */
public final class CertificateDraft {
    private final KeyPair keys;
    private final X509v3CertificateBuilder builder;

    /** Its validity begins a day before now, because the clock of a client may be behind. */
    public CertificateDraft(X500Name issuer, X500Name subject, Instant now, Duration validity) throws IOException {
        Instant start = now.minus(Duration.ofDays(1));
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            keys = generator.generateKeyPair();
            builder = new JcaX509v3CertificateBuilder(
                            issuer,
                            new BigInteger(127, new SecureRandom()),
                            Date.from(start),
                            Date.from(start.plus(validity)),
                            subject,
                            keys.getPublic())
                    .addExtension(
                            Extension.subjectKeyIdentifier,
                            false,
                            new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Adds an extension. */
    public CertificateDraft add(ASN1ObjectIdentifier extension, boolean isCritical, ASN1Encodable value)
            throws IOException {
        builder.addExtension(extension, isCritical, value);
        return this;
    }

    /** Adds the host names and IP addresses that it is for, if there are any. */
    public CertificateDraft addHosts(Collection<String> hosts) throws IOException {
        GeneralName[] names = hosts.stream()
                .map(host -> new GeneralName(
                        NetUtil.createByteArrayFromIpAddressString(host) == null
                                ? GeneralName.dNSName
                                : GeneralName.iPAddress,
                        host))
                .toArray(GeneralName[]::new);
        return hosts.isEmpty() ? this : add(Extension.subjectAlternativeName, false, new GeneralNames(names));
    }

    /** The certificate as PEM, signed with its own key. */
    public String signItself() throws IOException {
        return sign(keys.getPrivate());
    }

    /** The certificate as PEM, signed with the key of its issuer. */
    public String sign(PrivateKey issuer) throws IOException {
        try {
            return toPem(
                    "CERTIFICATE",
                    builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuer))
                            .getEncoded());
        } catch (OperatorCreationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Its private key as PEM. */
    public String encodeKey() throws IOException {
        return toPem("PRIVATE KEY", keys.getPrivate().getEncoded());
    }

    private static String toPem(String type, byte[] content) throws IOException {
        var text = new StringWriter();
        try (var writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(type, content));
        }
        return text.toString();
    }
}
