package datapunk.lake.edge;

import io.vertx.core.net.TrustOptions;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/**
 * How other machines reach the lake.
 *
 * @param tls the certificate; without one the lake speaks plain HTTP
 * @param url the address by which phones and browsers reach the lake: scheme, host and perhaps port, without a slash
 * @param proxies whose forwarded headers are believed
 * @param limits how much senders may ask
 * @param shardTrust the certificate authorities for other shards; empty for those that Java trusts
 */
public record EdgeConfig(
        Optional<Tls> tls, Optional<URI> url, Proxies proxies, Limits limits, Optional<TrustOptions> shardTrust) {
    /** Plain HTTP without a proxy, and the usual limits. */
    public static final EdgeConfig DIRECT =
            new EdgeConfig(Optional.empty(), Optional.empty(), Proxies.NONE, Limits.USUAL);

    /** A configuration that trusts only the usual certificate authorities. */
    public EdgeConfig(Optional<Tls> tls, Optional<URI> url, Proxies proxies, Limits limits) {
        this(tls, url, proxies, limits, Optional.empty());
    }

    /**
     * PEM files.
     *
     * @param certificate that of the lake, then those of its issuers
     * @param key without a password
     * @param own present if the lake makes the files itself; its port then also speaks plain HTTP
     */
    public record Tls(Path certificate, Path key, Optional<OwnCertificate> own) {
        /** The files of the user. */
        public Tls(Path certificate, Path key) {
            this(certificate, key, Optional.empty());
        }
    }

    /** Whether nothing says how a network beyond loopback is secured: no certificate, proxy or {@code http://} URL. */
    public boolean leavesTransportOpen() {
        return tls.isEmpty()
                && proxies.isEmpty()
                && url.filter(named -> named.getScheme().equals("http")).isEmpty();
    }

    /** The same with a certificate that the lake makes. */
    public EdgeConfig with(OwnCertificate own) {
        return new EdgeConfig(Optional.of(own.files()), url, proxies, limits, shardTrust);
    }

    /** Whether the certificate is one that the lake makes. */
    public boolean hasOwnCertificate() {
        return tls.flatMap(Tls::own).isPresent();
    }

    /**
     * Rate limits; an empty one is off.
     *
     * @param key requests with one valid key
     * @param address requests with valid keys from one address
     * @param wrong wrong keys from one address
     * @param passwordAddress wrong passwords from one address
     * @param passwordName wrong passwords for one account name
     * @param share requests of the visitors of share links from one address
     */
    public record Limits(
            Optional<Rate> key,
            Optional<Rate> address,
            Optional<Rate> wrong,
            Optional<Rate> passwordAddress,
            Optional<Rate> passwordName,
            Optional<Rate> share) {
        /** Lets a phone send a week of one point a second at any speed. */
        public static final String KEY = "1000000/10m";

        /** Ten such phones behind one router. */
        public static final String ADDRESS = "10000000/10m";

        /** Enough for somebody who mistypes a key. */
        public static final String WRONG = "30/1m";

        /** Enough for a household behind one router. */
        public static final String PASSWORD_ADDRESS = "30/10m";
        /** Fewer than a thousand guesses a day. */
        public static final String PASSWORD_NAME = "10/15m";
        /** Enough for a few visitors who move the map and page through photos. */
        public static final String SHARE = "1000/1m";
        /** The defaults. */
        public static final Limits USUAL = parse(KEY, ADDRESS, WRONG)
                .withPasswords(PASSWORD_ADDRESS, PASSWORD_NAME)
                .withShare(SHARE);

        /** Reads the settings {@code lake.limit.*} for keys, without any other limits; see {@link Rate#parse}. */
        public static Limits parse(String key, String address, String wrong) {
            return new Limits(
                    Rate.parse("lake.limit.key", key),
                    Rate.parse("lake.limit.address", address),
                    Rate.parse("lake.limit.wrong", wrong),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }

        /** Adds the settings {@code lake.limit.password.*}. */
        public Limits withPasswords(String byAddress, String byName) {
            return new Limits(
                    key,
                    address,
                    wrong,
                    Rate.parse("lake.limit.password.address", byAddress),
                    Rate.parse("lake.limit.password.name", byName),
                    share);
        }

        /** Adds the setting {@code lake.limit.share}. */
        public Limits withShare(String rate) {
            return new Limits(key, address, wrong, passwordAddress, passwordName, Rate.parse("lake.limit.share", rate));
        }
    }

    /** Reads the setting {@code lake.url}. @throws IllegalArgumentException with a sentence for people */
    public static URI parseUrl(String text) {
        String wanted = "lake.url must look like https://lake.example.org or http://10.8.0.1:8080, without a path."
                + " The lake needs its own host name or port.";
        String plain = text.toLowerCase(Locale.ROOT).replaceFirst("/$", "");
        if (!plain.matches("https?://[^/?#@]+")) {
            throw new IllegalArgumentException(wanted);
        }
        try {
            return new URI(plain).parseServerAuthority();
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(wanted, e);
        }
    }
}
