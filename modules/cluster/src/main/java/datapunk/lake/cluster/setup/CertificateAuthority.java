package datapunk.lake.cluster.setup;

import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.edge.CertificateDraft;
import datapunk.lake.servers.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/** The cluster's private certificate authority. Its certificates serve for both ends of a connection. */
record CertificateAuthority(X509CertificateHolder certificate, PrivateKey key) {
    private static final Duration OWN_VALIDITY = Duration.ofDays(30 * 365);
    private static final Duration HOST_VALIDITY = Duration.ofDays(10 * 365);

    /** Creates an authority and writes it into the secrets. */
    static void create(String cluster, Secrets secrets) throws IOException {
        var name = new X500Name("CN=" + cluster + " cluster CA");
        CertificateDraft draft = new CertificateDraft(name, name, Instant.now(), OWN_VALIDITY)
                .add(Extension.basicConstraints, true, new BasicConstraints(0))
                .add(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        SecretFile.writePrivately(secrets.authority(), draft.signItself());
        SecretFile.writePrivately(secrets.authorityKey(), draft.encodeKey());
    }

    static CertificateAuthority read(Secrets secrets) throws IOException {
        return new CertificateAuthority(
                read(secrets.authority(), X509CertificateHolder.class),
                new JcaPEMKeyConverter().getPrivateKey(read(secrets.authorityKey(), PrivateKeyInfo.class)));
    }

    private static <T> T read(Path file, Class<T> type) throws IOException {
        try (var parser = new PEMParser(Files.newBufferedReader(file))) {
            Object content = parser.readObject();
            if (!type.isInstance(content)) {
                throw new ClusterException(file + " is damaged. Restore it from your copy of the secrets folder.");
            }
            return type.cast(content);
        }
    }

    /** A new certificate for these IP addresses, followed by its key, as PEM. */
    String issue(String name, List<String> addresses) throws IOException {
        try {
            CertificateDraft draft = new CertificateDraft(
                            certificate.getSubject(), new X500Name("CN=" + name), Instant.now(), HOST_VALIDITY)
                    .add(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .add(
                            Extension.authorityKeyIdentifier,
                            false,
                            new JcaX509ExtensionUtils()
                                    .createAuthorityKeyIdentifier(certificate.getSubjectPublicKeyInfo()))
                    .add(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                        KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                    }))
                    .addHosts(addresses);
            return draft.sign(key) + draft.encodeKey();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }
}
