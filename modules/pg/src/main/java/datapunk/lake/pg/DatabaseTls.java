package datapunk.lake.pg;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.tls.CachedClientCertificate;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.TrustOptions;
import io.vertx.pgclient.SslMode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.postgresql.ssl.NonValidatingFactory;

/**
 * How connections to PostgreSQL are encrypted and verified. The files are read for each new connection, so renewed
 * certificates need no restart.
 *
 * @param mode as {@code sslmode} of libpq
 * @param authorities PEM file of the trusted certificates; empty for those that Java trusts
 * @param certificate PEM file of the client certificate
 * @param key its unencrypted key, in PEM or DER
 */
public record DatabaseTls(SslMode mode, Optional<Path> authorities, Optional<Path> certificate, Optional<Path> key) {
    private static final byte DER_SEQUENCE = 0x30;

    /** Whether the certificate of the server is checked. */
    public boolean verifies() {
        return mode == SslMode.VERIFY_CA || mode == SslMode.VERIFY_FULL;
    }

    /** The trusted certificates in PEM. */
    public String trustedPem() {
        var text = new StringBuilder();
        try {
            for (X509Certificate issuer :
                    ((X509TrustManager) trustFactory().getTrustManagers()[0]).getAcceptedIssuers()) {
                text.append(pem("CERTIFICATE", issuer.getEncoded()));
            }
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("A certificate that was read cannot be written", e);
        }
        return text.toString();
    }

    /** The options of the reactive client. */
    ClientSSLOptions reactive() {
        var options = new ClientSSLOptions()
                .setHostnameVerificationAlgorithm(mode == SslMode.VERIFY_FULL ? "HTTPS" : "")
                .setTrustAll(!verifies());
        if (verifies()) {
            options.setTrustOptions(TrustOptions.wrap(trustFactory()));
        }
        identity().map(CachedClientCertificate::new).ifPresent(options::setKeyCertOptions);
        return options;
    }

    /** The same for the JDBC driver, which checks the host name itself. */
    SSLContext context() throws Exception {
        Optional<PemKeyCertOptions> identity = identity();
        var context = SSLContext.getInstance("TLS");
        context.init(
                identity.isEmpty()
                        ? null
                        : CachedClientCertificate.load(
                                        identity.get().getCertValue(),
                                        identity.get().getKeyValue())
                                .getKeyManagers(),
                verifies()
                        ? trustFactory().getTrustManagers()
                        : new TrustManager[] {new NonValidatingFactory.NonValidatingTM()},
                null);
        return context;
    }

    private TrustManagerFactory trustFactory() {
        try {
            KeyStore trusted = null;
            if (authorities.isPresent()) {
                trusted = KeyStore.getInstance(KeyStore.getDefaultType());
                trusted.load(null, null);
                var file = new ByteArrayInputStream(read("sslrootcert", authorities.get()));
                for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(file)) {
                    trusted.setCertificateEntry(Integer.toString(trusted.size()), each);
                }
            }
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(trusted);
            return factory;
        } catch (GeneralSecurityException | IOException e) {
            throw Fault.outside(
                            SqlFaults.TLS,
                            "sslrootcert in lake.database.url must be PEM certificates (" + e.getMessage() + ").")
                    .exception();
        }
    }

    private Optional<PemKeyCertOptions> identity() {
        if (certificate.isEmpty() || key.isEmpty()) {
            return Optional.empty();
        }
        byte[] secret = read("sslkey", key.get());
        boolean der = secret.length > 0 && secret[0] == DER_SEQUENCE;
        return Optional.of(new PemKeyCertOptions()
                .setCertValue(Buffer.buffer(read("sslcert", certificate.get())))
                .setKeyValue(der ? Buffer.buffer(pem("PRIVATE KEY", secret)) : Buffer.buffer(secret)));
    }

    private static String pem(String type, byte[] der) {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + type + "-----\n" + lines + "\n-----END " + type + "-----\n";
    }

    private static byte[] read(String option, Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException _) {
            throw Fault.outside(SqlFaults.TLS, "Cannot read " + file + " (" + option + " in lake.database.url).")
                    .exception();
        }
    }
}
