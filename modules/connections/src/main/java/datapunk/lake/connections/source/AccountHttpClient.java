package datapunk.lake.connections.source;

import datapunk.lake.edge.outbound.GuardedHttpClient;
import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;

/** Creates HTTP clients that reach only the addresses, and trust only the certificates, that an account allows. */
public final class AccountHttpClient {
    private AccountHttpClient() {}

    /** Returns a client that follows no redirects, repeats nothing and keeps no cookies. */
    public static CloseableHttpClient create(RemoteAccount account) throws SSLException {
        try {
            var tls = SSLContext.getInstance("TLS");
            tls.init(null, account.loadTrust().getTrustManagers(), null);
            return GuardedHttpClient.create(account::resolve, tls, Duration.ofMinutes(2));
        } catch (GeneralSecurityException e) {
            throw new SSLException(e);
        }
    }
}
