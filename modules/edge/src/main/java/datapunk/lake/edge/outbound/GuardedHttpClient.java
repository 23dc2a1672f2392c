package datapunk.lake.edge.outbound;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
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
import org.apache.hc.core5.util.Timeout;

/** Creates blocking HTTP clients that connect only to the addresses which their caller has checked. */
public final class GuardedHttpClient {
    private GuardedHttpClient() {}

    /** Looks up a host. */
    public interface Resolver {
        /** Returns the allowed addresses, and throws if there are none. */
        List<InetAddress> resolve(String host) throws UnknownHostException;
    }

    /**
     * Returns a client that follows no redirects, repeats nothing and keeps no cookies.
     *
     * @param silence how long a server may send nothing
     */
    public static CloseableHttpClient create(Resolver allowed, SSLContext tls, Duration silence) {
        var resolver = new SystemDefaultDnsResolver() {
            @Override
            public InetAddress[] resolve(String host) throws UnknownHostException {
                return allowed.resolve(host).toArray(InetAddress[]::new);
            }
        };
        var headers = Http1Config.custom().setMaxLineLength(32_768).setMaxHeaderCount(200);
        var timeouts = ConnectionConfig.custom()
                .setConnectTimeout(10, TimeUnit.SECONDS)
                .setSocketTimeout(Timeout.of(silence));
        var connections = PoolingHttpClientConnectionManagerBuilder.create()
                .setDnsResolver(resolver)
                .setTlsSocketStrategy(new DefaultClientTlsStrategy(
                        tls, HostnameVerificationPolicy.BOTH, HttpsSupport.getDefaultHostnameVerifier()))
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
}
