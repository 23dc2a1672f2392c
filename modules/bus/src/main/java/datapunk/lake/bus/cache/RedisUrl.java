package datapunk.lake.bus.cache;

import datapunk.lake.bus.tls.CachedClientCertificate;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.redis.client.ProtocolVersion;
import io.vertx.redis.client.RedisClientType;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.RedisRole;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;

/** The URL of a Redis server or of its sentinels, with the TLS options, read in the same way for every client. */
public final class RedisUrl {
    /** Option for the PEM file of the trusted certificates. The three names are those of redis-py. */
    public static final String CA = "ssl_ca_certs";

    /** Option for the PEM file of the client certificate. */
    public static final String CERTIFICATE = "ssl_certfile";

    /** Option for the PEM file of its key. */
    public static final String KEY = "ssl_keyfile";

    private static final Set<String> READ_BY_CLIENT = Set.of("user", "password", "db");
    private static final Pattern SECURITY = Pattern.compile("ssl|tls|cert|^ca|key|auth|pass|user|secur|verif|trust");

    /** Logs every closed connection as severe; callers report failures themselves. Held so that it keeps its level. */
    private static final Logger CLIENT_LOG = Logger.getLogger("io.vertx.redis.client.impl.RedisConnectionManager");

    static {
        CLIENT_LOG.setLevel(Level.OFF);
    }

    private final String url;
    private final Optional<SentinelAddress> sentinels;
    private final AtomicInteger clients = new AtomicInteger();
    private final Map<String, String> files = new HashMap<>();
    private final List<String> notices = new ArrayList<>();

    /**
     * Reads {@code redis://}, {@code rediss://}, {@code redis+sentinel://} or {@code rediss+sentinel://}.
     *
     * @throws IllegalArgumentException when it is not such a URL or has a security option that cannot be honoured
     */
    public RedisUrl(String url) {
        this.url = url;
        this.sentinels = SentinelAddress.parse(url);
        String query =
                uri(sentinels.map(all -> all.urls().getFirst()).orElse(url)).getRawQuery();
        for (String pair : query == null ? new String[0] : query.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (!pair.isEmpty()) {
                option(parts[0], parts.length > 1 ? parts[1] : "");
            }
        }
        if (!files.isEmpty() && !isTls()) {
            throw new IllegalArgumentException(
                    "Redis certificates require a lake.redis.url that starts with rediss:// or rediss+sentinel://");
        }
        if (files.containsKey(CERTIFICATE) != files.containsKey(KEY)) {
            throw new IllegalArgumentException("Set both lake.redis.certificate and lake.redis.key, or neither");
        }
    }

    private void option(String name, String value) {
        if (!name.matches("[\\w.-]+")) {
            throw unreadable();
        } else if (Set.of(CA, CERTIFICATE, KEY).contains(name)) {
            if (files.put(name, URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8)) != null) {
                throw new IllegalArgumentException(
                        name + " for Redis is set twice. Set it either in the URL or as a setting");
            }
        } else if (!READ_BY_CLIENT.contains(name)) {
            if (SECURITY.matcher(name.toLowerCase(Locale.ROOT)).find()) {
                throw new IllegalArgumentException("lake.redis.url has the unsupported security option \"" + name
                        + "\". For TLS, use rediss:// and lake.redis.ca");
            }
            notices.add("The option \"" + name + "\" in lake.redis.url is not supported and has no effect.");
        }
    }

    private static URI uri(String url) {
        try {
            var uri = new URI(url);
            if (url.matches("rediss?://.*") && uri.getRawFragment() == null) {
                return uri;
            }
        } catch (URISyntaxException _) {
            throw unreadable(); // without the cause, whose message has the password
        }
        throw unreadable();
    }

    private static IllegalArgumentException unreadable() {
        return new IllegalArgumentException(
                "lake.redis.url must look like redis://:password@host:6379, or rediss:// for TLS");
    }

    private boolean isTls() {
        return url.startsWith("rediss");
    }

    /** The certificate files that it names. */
    public List<String> files() {
        return List.copyOf(files.values());
    }

    /** One sentence for each option that has no effect. */
    public List<String> notices() {
        return List.copyOf(notices);
    }

    /**
     * The options for a new client. It uses protocol 2, which has no pushes that could be mistaken for replies.
     *
     * <p>A client asks the sentinels in order and waits indefinitely for one that is frozen. Each call therefore starts
     * with the next sentinel, and callers replace a client that has timed out.
     */
    public RedisOptions nextClientOptions() {
        var options =
                new RedisOptions().setNetClientOptions(network()).setPreferredProtocolVersion(ProtocolVersion.RESP2);
        if (sentinels.isEmpty()) {
            return options.setConnectionString(url);
        }
        var urls = new ArrayList<>(sentinels.get().urls());
        Collections.rotate(urls, -clients.getAndIncrement());
        return options.setType(RedisClientType.SENTINEL)
                .setRole(RedisRole.MASTER)
                .setMasterName(sentinels.get().master())
                .setEndpoints(urls);
    }

    /** The network options of a client. With TLS, the certificate and the host name are always verified. */
    public NetClientOptions network() {
        var options = new NetClientOptions().setTcpKeepAlive(true).setTcpNoDelay(true);
        if (isTls()) {
            options.setSsl(true).setHostnameVerificationAlgorithm("HTTPS");
        }
        if (files.containsKey(CA)) {
            options.setTrustOptions(new PemTrustOptions().addCertPath(files.get(CA)));
        }
        if (files.containsKey(CERTIFICATE) && files.containsKey(KEY)) {
            options.setKeyCertOptions(CachedClientCertificate.fromFiles(files.get(CERTIFICATE), files.get(KEY)));
        }
        return options;
    }
}
