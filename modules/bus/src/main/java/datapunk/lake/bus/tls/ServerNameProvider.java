package datapunk.lake.bus.tls;

import datapunk.lake.bus.search.HistoryConditions.Service;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.KeyManagementException;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Makes TLS clients name their server in the handshake (SNI) even if the name has no dot. The JDK omits such names, and
 * a proxy then cannot choose its certificate. Several of our client libraries have no option for this, so the provider
 * wraps the context that they all ask for. Encryption and verification remain those of the JDK.
 */
public final class ServerNameProvider extends Provider {
    private static final long serialVersionUID = 1;
    private static final Pattern SHORT_NAME = Pattern.compile("(?i)(?!\\d+$)[a-z\\d]([a-z\\d-]{0,61}[a-z\\d])?");

    private ServerNameProvider() {
        super("LakeServerNames", "1", "TLS with SNI for host names without a dot");
        putService(new Service(this, "SSLContext", "TLS", NamingContext.class.getName(), null, null) {
            @Override
            public Object newInstance(@Nullable Object parameter) throws NoSuchAlgorithmException {
                return new NamingContext(SSLContext.getInstance("TLS", Security.getProvider("SunJSSE")));
            }
        });
    }

    /** Applies to every TLS context that this process creates afterwards. A second call has no effect. */
    public static void install() {
        Security.insertProviderAt(new ServerNameProvider(), 1);
    }

    /** Parameters that name this host, if the JDK would not. They leave protocols and ciphers as they are. */
    private static Optional<SSLParameters> findName(@Nullable String host) {
        return Optional.ofNullable(host).filter(SHORT_NAME.asMatchPredicate()).map(name -> {
            var parameters = new SSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(name)));
            return parameters;
        });
    }

    private static final class NamingContext extends SSLContextSpi {
        private final SSLContext jdk;

        NamingContext(SSLContext jdk) {
            this.jdk = jdk;
        }

        @Override
        protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
                throws KeyManagementException {
            jdk.init(keys, trust, random);
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(String host, int port) {
            SSLEngine engine = jdk.createSSLEngine(host, port);
            findName(host).ifPresent(engine::setSSLParameters);
            return engine;
        }

        @Override
        protected SSLEngine engineCreateSSLEngine() {
            return jdk.createSSLEngine();
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory() {
            return new NamingSockets(jdk.getSocketFactory());
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory() {
            return jdk.getServerSocketFactory();
        }

        @Override
        protected SSLSessionContext engineGetServerSessionContext() {
            return jdk.getServerSessionContext();
        }

        @Override
        protected SSLSessionContext engineGetClientSessionContext() {
            return jdk.getClientSessionContext();
        }

        @Override
        protected SSLParameters engineGetDefaultSSLParameters() {
            return jdk.getDefaultSSLParameters();
        }

        @Override
        protected SSLParameters engineGetSupportedSSLParameters() {
            return jdk.getSupportedSSLParameters();
        }
    }

    /** It offers no unconnected sockets, so {@code HttpsURLConnection} connects first and then passes the host name. */
    private static final class NamingSockets extends SSLSocketFactory {
        private final SSLSocketFactory jdk;

        NamingSockets(SSLSocketFactory jdk) {
            this.jdk = jdk;
        }

        private static Socket addName(Socket socket, String host) {
            findName(host).ifPresent(((SSLSocket) socket)::setSSLParameters);
            return socket;
        }

        @Override
        public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
            return addName(jdk.createSocket(plain, host, port, autoClose), host);
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            return addName(jdk.createSocket(host, port), host);
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
            return addName(jdk.createSocket(host, port, local, localPort), host);
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            return jdk.createSocket(host, port);
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
            return jdk.createSocket(host, port, local, localPort);
        }

        @Override
        public String[] getDefaultCipherSuites() {
            return jdk.getDefaultCipherSuites();
        }

        @Override
        public String[] getSupportedCipherSuites() {
            return jdk.getSupportedCipherSuites();
        }
    }
}
