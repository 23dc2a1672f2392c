package datapunk.lake.bus.tls;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;

/**
 * A client certificate whose key is loaded once per process. Vert.x passes a PEM key through password-protected key
 * stores for every new client, which costs far more than the handshake. The cache is keyed by content, so a renewed
 * file takes effect.
 *
 * @param pem one certificate chain and its key, as paths or as values
 */
public record CachedClientCertificate(PemKeyCertOptions pem) implements KeyCertOptions {
    private static final int MAX_ENTRIES = 8;
    private static final SequencedMap<List<Buffer>, KeyManagerFactory> CACHE = new LinkedHashMap<>();

    /** Refers to two PEM files, which are read when a client first connects. */
    public static CachedClientCertificate fromFiles(String certificate, String key) {
        return new CachedClientCertificate(
                new PemKeyCertOptions().setCertPath(certificate).setKeyPath(key));
    }

    /** Returns the key managers for a certificate chain and a key in PEM. It blocks while a new key is loaded. */
    public static synchronized KeyManagerFactory load(Buffer certificate, Buffer key) throws Exception {
        List<Buffer> content = List.of(certificate, key);
        KeyManagerFactory factory = CACHE.get(content);
        if (factory == null) {
            factory = new PemKeyCertOptions()
                    .setCertValue(certificate)
                    .setKeyValue(key)
                    .getKeyManagerFactory(null);
        }
        CACHE.putLast(content, factory);
        if (CACHE.size() > MAX_ENTRIES) {
            CACHE.pollFirstEntry();
        }
        return factory;
    }

    @Override
    public KeyManagerFactory getKeyManagerFactory(Vertx vertx) throws Exception {
        if (pem.getKeyPath() == null) {
            return load(pem.getCertValue(), pem.getKeyValue());
        }
        var files = vertx.fileSystem();
        return load(files.readFileBlocking(pem.getCertPath()), files.readFileBlocking(pem.getKeyPath()));
    }

    /** Every host name gets the same certificate. */
    @Override
    public Function<String, KeyManagerFactory> keyManagerFactoryMapper(Vertx vertx) throws Exception {
        KeyManagerFactory factory = getKeyManagerFactory(vertx);
        return _ -> factory;
    }

    @Override
    public KeyCertOptions copy() {
        return new CachedClientCertificate(pem.copy());
    }
}
