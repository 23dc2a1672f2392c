package datapunk.lake.cluster.setup;

import datapunk.lake.cluster.spec.ClusterException;
import datapunk.lake.servers.SecretFile;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/** The cluster's private certificate authority. Its certificates serve for both ends of a connection. */
record CertificateAuthority(X509CertificateHolder certificate, PrivateKey key) {
    private static final Duration OWN_VALIDITY = Duration.ofDays(30 * 365);
    private static final Duration HOST_VALIDITY = Duration.ofDays(10 * 365);

    /** Creates an authority and writes it into the secrets. */
    static void create(String cluster, Secrets secrets) throws IOException {
        try {
            KeyPair keys = newKeys();
            var name = new X500Name("CN=" + cluster + " cluster CA");
            X509v3CertificateBuilder builder = builder(name, name, keys, OWN_VALIDITY)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            SecretFile.writePrivately(secrets.authority(), signed(builder, keys.getPrivate()));
            SecretFile.writePrivately(secrets.authorityKey(), privateKey(keys));
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException(e);
        }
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
            KeyPair keys = newKeys();
            X509v3CertificateBuilder builder = builder(
                            certificate.getSubject(), new X500Name("CN=" + name), keys, HOST_VALIDITY)
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(
                            Extension.authorityKeyIdentifier,
                            false,
                            new JcaX509ExtensionUtils()
                                    .createAuthorityKeyIdentifier(certificate.getSubjectPublicKeyInfo()))
                    .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                        KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                    }));
            if (!addresses.isEmpty()) {
                GeneralName[] names = addresses.stream()
                        .map(address -> new GeneralName(GeneralName.iPAddress, address))
                        .toArray(GeneralName[]::new);
                builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
            }
            return signed(builder, key) + privateKey(keys);
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static X509v3CertificateBuilder builder(X500Name issuer, X500Name subject, KeyPair keys, Duration validity)
            throws IOException, GeneralSecurityException {
        Instant start = Instant.now().minus(Duration.ofDays(1)); // a host's clock may be behind
        return new JcaX509v3CertificateBuilder(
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
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static String signed(X509v3CertificateBuilder builder, PrivateKey signer)
            throws IOException, OperatorCreationException {
        var signature = new JcaContentSignerBuilder("SHA256withECDSA").build(signer);
        return pem("CERTIFICATE", builder.build(signature).getEncoded());
    }

    private static String privateKey(KeyPair keys) throws IOException {
        return pem("PRIVATE KEY", keys.getPrivate().getEncoded());
    }

    private static String pem(String type, byte[] content) throws IOException {
        var text = new StringWriter();
        try (var writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(type, content));
        }
        return text.toString();
    }
}
