package datapunk.lake.connections.source;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.client5.http.ssl.HttpsSupport;
import org.apache.hc.core5.http.config.Http1Config;

/** Creates HTTP clients that reach only the addresses, and trust only the certificates, that an account allows. */
public final class AccountHttpClient {
    private AccountHttpClient() {}

    /** Returns a client that follows no redirects, repeats nothing and keeps no cookies. */
    public static CloseableHttpClient create(RemoteAccount account) throws SSLException {
        var resolver = new SystemDefaultDnsResolver() {
            @Override
            public InetAddress[] resolve(String host) throws UnknownHostException {
                return account.resolve(host).toArray(InetAddress[]::new);
            }
        };
        var headers = Http1Config.custom().setMaxLineLength(32_768).setMaxHeaderCount(200);
        var timeouts = ConnectionConfig.custom()
                .setConnectTimeout(10, TimeUnit.SECONDS)
                .setSocketTimeout(2, TimeUnit.MINUTES);
        var connections = PoolingHttpClientConnectionManagerBuilder.create()
                .setDnsResolver(resolver)
                .setTlsSocketStrategy(createTls(account))
                .setConnectionFactory(new ManagedHttpClientConnectionFactory(headers.build(), null, null))
                .setDefaultConnectionConfig(timeouts.build());
        return HttpClients.custom()
                .setConnectionManager(connections.build())
                .setRoutePlanner(new DefaultRoutePlanner(null)) // A proxy would resolve the name again.
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setProtocolUpgradeEnabled(false)
                        .setAuthenticationEnabled(false)
                        .build())
                .setUserAgent("Datapunk-Lake")
                .disableRedirectHandling()
                .disableAutomaticRetries()
                .disableCookieManagement()
                .disableContentCompression()
                .build();
    }

    private static DefaultClientTlsStrategy createTls(RemoteAccount account) throws SSLException {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(null, account.loadTrust().getTrustManagers(), null);
            return new DefaultClientTlsStrategy(
                    context, HostnameVerificationPolicy.BOTH, HttpsSupport.getDefaultHostnameVerifier());
        } catch (GeneralSecurityException e) {
            throw new SSLException(e);
        }
    }
}
