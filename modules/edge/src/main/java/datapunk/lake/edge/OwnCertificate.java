package datapunk.lake.edge;

import datapunk.lake.bus.LockFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Logger;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/**
 * The self-signed certificate of a lake that would otherwise send passwords over a network unencrypted. It is no
 * authority, so a device that trusts it trusts no other site because of it.
 *
 * @param folder has the certificate and its key, and is shared by the processes of a host
 * @param host the name or address in the lake's links
 * @param otherHosts further names of the machine, which are no reason to replace the certificate
 */
public record OwnCertificate(Path folder, String host, List<String> otherHosts) {
    private static final Logger LOG = Logger.getLogger(OwnCertificate.class.getName());

    /** Apple's systems trust no certificate with more than 825 days. */
    private static final Duration VALIDITY = Duration.ofDays(820);

    private static final Duration RENEWAL = Duration.ofDays(30);

    /** The file for clients, which has no secret. */
    public Path certificate() {
        return folder.resolve("certificate.pem");
    }

    /** Its files. */
    public EdgeConfig.Tls files() {
        return new EdgeConfig.Tls(certificate(), folder.resolve("key.pem"), Optional.of(this));
    }

    /**
     * Makes a new one if it is missing, damaged, about to expire or not for the host. That one keeps the earlier names,
     * so that a machine which moves between two networks changes its fingerprint only once.
     */
    public void renewIfNeeded(Instant now) {
        if (read().filter(pair -> isFit(pair, now)).isPresent()) {
            return;
        }
        try {
            Files.createDirectories(folder);
            LockFile.change(certificate(), () -> {
                Optional<PemPair> current = read();
                if (current.filter(pair -> isFit(pair, now)).isEmpty()) {
                    write(current.map(PemPair::listHosts).orElse(List.of()), now);
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write the lake's certificate to " + folder + ".", e);
        }
    }

    private Optional<PemPair> read() {
        try {
            return Optional.of(PemPair.read(files()));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private boolean isFit(PemPair pair, Instant now) {
        return pair.listHosts().contains(normalise(host))
                && now.isAfter(pair.chain().getFirst().getNotBefore().toInstant())
                && now.plus(RENEWAL)
                        .isBefore(pair.chain().getFirst().getNotAfter().toInstant());
    }

    /** An IPv6 address has several spellings, and this is the one that Java reads from a certificate. */
    private static String normalise(String host) {
        return Proxies.literal(host).map(InetAddress::getHostAddress).orElse(host);
    }

    private void write(Collection<String> earlierHosts, Instant now) throws IOException {
        Set<String> hosts = new LinkedHashSet<>(List.of(normalise(host)));
        otherHosts.forEach(other -> hosts.add(normalise(other)));
        hosts.addAll(earlierHosts);
        var name = new X500Name("CN=Datapunk Lake");
        CertificateDraft draft = new CertificateDraft(name, name, now, VALIDITY)
                .add(Extension.basicConstraints, true, new BasicConstraints(false))
                .add(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))
                .addHosts(hosts);
        replace(files().key(), draft.encodeKey());
        replace(certificate(), draft.signItself());
        LOG.info(() -> "event=certificate-made hosts=" + String.join(",", hosts));
    }

    /** A temporary file is readable only by its owner. */
    private void replace(Path file, String text) throws IOException {
        Files.move(
                Files.writeString(Files.createTempFile(folder, "pem", ".new"), text),
                file,
                StandardCopyOption.ATOMIC_MOVE);
    }
}
