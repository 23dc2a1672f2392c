package datapunk.lake.edge;

import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import io.netty.handler.ssl.util.KeyManagerFactoryWrapper;
import io.vertx.core.net.KeyCertOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;

/** The lake's certificate, which follows its files. Thread-safe. */
public final class Certificate {
    private static final Logger LOG = Logger.getLogger(Certificate.class.getName());
    private static final Duration WARNING = Duration.ofDays(14);

    private final EdgeConfig.Tls files;
    private final ServerKeys keys;
    private final KeyCertOptions options;
    private volatile Optional<String> trouble = Optional.empty();

    /** Reads the files. @throws IllegalArgumentException with a sentence that says what is wrong with them */
    public Certificate(EdgeConfig.Tls files) {
        this.files = files;
        this.keys = new ServerKeys(PemPair.read(files));
        this.options = KeyCertOptions.wrap(new KeyManagerFactoryWrapper(keys)); // that of Vert.x needs SLF4J
    }

    /** For {@code setKeyCertOptions} of any server, which then shows renewed certificates by itself. */
    public KeyCertOptions options() {
        return options;
    }

    /** The first host name that it is made for, without wildcards and {@code localhost}. */
    public Optional<String> hostName() {
        return keys.newest().listHosts().stream()
                .filter(name -> Proxies.literal(name).isEmpty())
                .filter(name -> name.matches("[A-Za-z0-9.-]+") && !name.equals("localhost"))
                .findFirst();
    }

    /** The SHA-256 of the certificate in a PEM file, as browsers and OpenSSL show it. */
    public static String readFingerprint(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] encoded = CertificateFactory.getInstance("X.509")
                    .generateCertificate(in)
                    .getEncoded();
            return HexFormat.ofDelimiter(":")
                    .withUpperCase()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(encoded));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("Cannot read the certificate " + file + ".", e);
        }
    }

    private X509Certificate own() {
        return keys.newest().chain().getFirst();
    }

    /** Reads the files again, and blocks meanwhile. If they are wrong or half written, the certificate stays. */
    void refresh() {
        try {
            files.own().ifPresent(own -> own.renewIfNeeded(Instant.now()));
            PemPair found = PemPair.read(files);
            trouble = Optional.empty();
            if (!found.chain().equals(keys.newest().chain())) {
                keys.replace(found);
                LOG.info(() ->
                        "event=certificate-renewed until=" + own().getNotAfter().toInstant());
            }
        } catch (IllegalArgumentException | UncheckedIOException e) {
            if (trouble.isEmpty()) {
                LOG.warning(() -> "event=certificate-kept why=\"" + e.getMessage() + "\"");
            }
            trouble = Optional.of(e.getMessage() + " The previous certificate remains in use.");
        }
    }

    /** Its health. One that lives for days only is not reported before the last fifth of its time. */
    Report report(Instant now) {
        Instant end = own().getNotAfter().toInstant();
        Duration left = Duration.between(now, end);
        Duration lifetime = Duration.between(own().getNotBefore().toInstant(), end);
        boolean due = left.compareTo(WARNING) < 0 && left.compareTo(lifetime.dividedBy(5)) < 0;
        String detail = (files.own().isPresent() ? "The self-signed certificate" : "The certificate")
                + (left.isNegative() ? " expired at " : " is valid until ")
                + end
                + (due ? "; renew " + files.certificate() + "." : ".");
        return new Report(
                "tls",
                due || trouble.isPresent() ? Status.DEGRADED : Status.UP,
                trouble.orElse(detail),
                List.of(
                        Metric.of("lake_tls_seconds_left", (double) left.toSeconds()),
                        Metric.of("lake_tls_lifetime_seconds", (double) lifetime.toSeconds())));
    }
}
