package datapunk.lake.edge;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Gives each handshake the newest certificate. A handshake asks for the key and the chain one after the other, so its
 * alias names the pair that it began with.
 */
final class ServerKeys extends X509ExtendedKeyManager {
    private int number;
    private PemPair newest;
    private PemPair before;

    ServerKeys(PemPair first) {
        newest = first;
        before = first;
    }

    synchronized PemPair newest() {
        return newest;
    }

    synchronized void replace(PemPair renewed) {
        before = newest;
        newest = renewed;
        number++;
    }

    private synchronized PemPair pair(String alias) {
        return alias.equals(Integer.toString(number)) ? newest : before;
    }

    private synchronized @Nullable String alias(String keyType) {
        return newest.key().getAlgorithm().equals(keyType) ? Integer.toString(number) : null;
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
        return alias(keyType);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return alias(keyType);
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        String alias = alias(keyType);
        return alias == null ? new String[0] : new String[] {alias};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return pair(alias).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return pair(alias).key();
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return new String[0];
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return null;
    }
}
