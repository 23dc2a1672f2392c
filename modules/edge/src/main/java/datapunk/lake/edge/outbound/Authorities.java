package datapunk.lake.edge.outbound;

import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The certificate authorities that other servers are checked against. */
public final class Authorities {
    private Authorities() {}

    /**
     * Those that Java trusts and those in a PEM file, because one server may be public and another private.
     *
     * @throws IllegalArgumentException if the file has no certificate
     */
    public static TrustOptions withFile(String setting, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            List<Certificate> all =
                    new ArrayList<>(CertificateFactory.getInstance("X.509").generateCertificates(in));
            if (all.isEmpty()) {
                throw new IOException("empty");
            }
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            all.addAll(List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers()));
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (int i = 0; i < all.size(); i++) {
                store.setCertificateEntry("authority-" + i, all.get(i));
            }
            factory.init(store);
            return TrustOptions.wrap(factory);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    setting + " points to " + file + ", which is not a readable PEM file with a certificate.", e);
        }
    }
}
