package datapunk.lake.edge;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.X509KeyManager;

/** A chain of certificates and the key that belongs to the first of them. */
record PemPair(List<X509Certificate> chain, PrivateKey key) {
    private static final int MAX_BYTES = 1 << 20;
    /** The types of DNS names and IP addresses among the alternative names, RFC 5280. */
    private static final Set<Object> HOST_TYPES = Set.of(2, 7);

    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

    /** Reads both files, which may be the same one. @throws IllegalArgumentException with a sentence for people */
    static PemPair read(EdgeConfig.Tls files) {
        String first = "lake.tls.certificate: " + files.certificate();
        String second = "lake.tls.key: " + files.key();
        String certificates = CERTIFICATE
                .matcher(text(first, files.certificate()))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
        List<X509Certificate> chain = chain(first, certificates);
        String key = text(second, files.key());
        if (key.contains("ENCRYPTED")) {
            throw new IllegalArgumentException(second
                    + " is password-protected, which is not supported. Remove the password with: openssl pkey -in"
                    + " OLD -out NEW");
        }
        if (!key.contains("PRIVATE KEY-----")) {
            throw new IllegalArgumentException(
                    second + " contains no private key. Use a PEM file such as privkey.pem.");
        }
        String foreign = second + " is not the RSA or ECDSA key of the first certificate in " + files.certificate()
                + ". Use a matching certificate and key.";
        var pair = new PemPair(chain, key(certificates, key, chain.getFirst(), foreign));
        if (!pair.fits()) {
            throw new IllegalArgumentException(foreign);
        }
        return pair;
    }

    private static String text(String name, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException(name + " does not exist.", e);
        } catch (AccessDeniedException e) {
            throw new IllegalArgumentException(
                    name + " is not readable by the user that runs the lake. Use a readable copy.", e);
        } catch (IOException e) {
            throw new IllegalArgumentException(name + " cannot be read: " + e.getMessage() + ".", e);
        }
    }

    private static List<X509Certificate> chain(String name, String pem) {
        if (pem.isEmpty()) {
            throw new IllegalArgumentException(
                    name + " contains no certificate. Use a PEM file such as fullchain.pem.");
        }
        try {
            var bytes = new ByteArrayInputStream(pem.getBytes(StandardCharsets.ISO_8859_1));
            return CertificateFactory.getInstance("X.509").generateCertificates(bytes).stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException e) {
            throw new IllegalArgumentException(name + " contains a damaged certificate. Copy it again.", e);
        }
    }

    private static PrivateKey key(String certificates, String key, X509Certificate own, String otherwise) {
        var pem = new PemKeyCertOptions()
                .setCertValue(Buffer.buffer(certificates))
                .setKeyValue(Buffer.buffer(key));
        try {
            var keys = (X509KeyManager) pem.getKeyManagerFactory(null).getKeyManagers()[0];
            return keys.getPrivateKey(keys.getServerAliases(own.getPublicKey().getAlgorithm(), null)[0]);
        } catch (Exception e) {
            throw new IllegalArgumentException(otherwise, e);
        }
    }

    /** The host names and IP addresses that the first certificate is for. */
    List<String> listHosts() {
        try {
            return Stream.ofNullable(chain.getFirst().getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> HOST_TYPES.contains(name.getFirst()))
                    .map(name -> String.valueOf(name.get(1)))
                    .toList();
        } catch (CertificateParsingException _) {
            return List.of();
        }
    }

    private boolean fits() {
        try {
            var signature =
                    Signature.getInstance(key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA");
            signature.initSign(key);
            byte[] signed = signature.sign();
            signature.initVerify(chain.getFirst().getPublicKey());
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Without the key. */
    @Override
    public String toString() {
        return chain.getFirst().getSubjectX500Principal().getName();
    }
}
