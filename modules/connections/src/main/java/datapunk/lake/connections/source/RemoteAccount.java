package datapunk.lake.connections.source;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.connections.ConnectionSettings;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;

/**
 * An account on a server, with its secrets.
 *
 * @param settings its address is a URL with a host and without credentials; the scheme is imap, imaps, http or https
 * @param allowed the addresses that its owner may reach
 * @param tokens what replaces the password if the account signs in with OAuth
 */
public record RemoteAccount(
        ConnectionSettings settings, Predicate<InetAddress> allowed, Optional<AccessTokens> tokens) {
    /** Creates an account without tokens. */
    public RemoteAccount(ConnectionSettings settings, Predicate<InetAddress> allowed) {
        this(settings, allowed, Optional.empty());
    }

    /** Returns the address. */
    public URI url() {
        return URI.create(settings.address());
    }

    /** Returns the allowed addresses of a host. The caller must connect to one of these, and not resolve the name again. */
    public List<InetAddress> resolve(String host) throws UnknownHostException {
        List<InetAddress> addresses =
                Stream.of(InetAddress.getAllByName(host)).filter(allowed).toList();
        if (addresses.isEmpty()) {
            throw SyncFailure.ADDRESS_FORBIDDEN.because(
                    "Connections cannot use " + host
                            + ". Link-local addresses are always blocked, and only the lake's owner can use private network addresses.");
        }
        return addresses;
    }

    /** Fails unless the user has chosen to do without TLS. */
    public void requireUnencryptedAllowed() {
        if (!settings.allowUnencrypted()) {
            throw SyncFailure.TLS_REQUIRED.because(
                    "This address offers no encryption, so nothing secret was sent. Use an address with TLS, or allow unencrypted connections.");
        }
    }

    /** Loads the certificates of the connection, or else Java's authorities. The caller must also verify the host name. */
    public TrustManagerFactory loadTrust() {
        try {
            KeyStore store = null;
            if (!settings.certificate().isEmpty()) {
                store = KeyStore.getInstance(KeyStore.getDefaultType());
                store.load(null, null);
                var pem = new ByteArrayInputStream(settings.certificate().getBytes(StandardCharsets.UTF_8));
                for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                    store.setCertificateEntry("trusted-" + store.size(), certificate);
                }
            }
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return factory;
        } catch (IOException | GeneralSecurityException _) {
            throw Fault.user(
                            "connection-invalid",
                            "The certificate must be in PEM format, which starts with -----BEGIN CERTIFICATE-----.")
                    .exception();
        }
    }
}
