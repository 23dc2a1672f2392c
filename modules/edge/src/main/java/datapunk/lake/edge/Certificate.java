package datapunk.lake.edge;

import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import io.netty.handler.ssl.util.KeyManagerFactoryWrapper;
import io.vertx.core.net.KeyCertOptions;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** The person's own certificate, which follows its files. Thread-safe. */
public final class Certificate {
    private static final Logger LOG = Logger.getLogger(Certificate.class.getName());
    private static final Duration WARNING = Duration.ofDays(14);
    /** Type of a DNS name among the alternative names, RFC 5280. */
    private static final Integer DNS_NAME = 2;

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
        try {
            return Stream.ofNullable(own().getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .filter(name -> DNS_NAME.equals(name.getFirst()))
                    .map(name -> String.valueOf(name.get(1)))
                    .filter(name -> name.matches("[A-Za-z0-9.-]+") && !name.equals("localhost"))
                    .findFirst();
        } catch (CertificateParsingException e) {
            return Optional.empty();
        }
    }

    private X509Certificate own() {
        return keys.newest().chain().getFirst();
    }

    /** Reads the files again, and blocks meanwhile. If they are wrong or half written, the certificate stays. */
    void refresh() {
        try {
            PemPair found = PemPair.read(files);
            trouble = Optional.empty();
            if (!found.chain().equals(keys.newest().chain())) {
                keys.replace(found);
                LOG.info(() ->
                        "event=certificate-renewed until=" + own().getNotAfter().toInstant());
            }
        } catch (IllegalArgumentException e) {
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
        String detail = (left.isNegative() ? "The certificate expired at " : "The certificate is valid until ")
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
