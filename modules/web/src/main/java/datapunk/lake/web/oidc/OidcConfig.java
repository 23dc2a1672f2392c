package datapunk.lake.web.oidc;

import io.vertx.core.net.TrustOptions;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The OpenID Connect provider of a lake, and the lake's registration there.
 *
 * @param issuer the provider's issuer URL; a slash at its end makes no difference
 * @param clientSecret empty for a public client
 * @param name what the pages call the provider
 * @param trust the certificate authorities; empty for those that Java trusts
 */
public record OidcConfig(
        String issuer, String clientId, Optional<String> clientSecret, String name, Optional<TrustOptions> trust) {
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1]");
    private static final int MAX_PORT = 65_535;
    private static final String DISCOVERY_PATH = "/.well-known/openid-configuration";

    public OidcConfig {
        if (!isSecureUrl(issuer) || issuer.contains("?")) {
            throw new IllegalArgumentException("lake.oidc.issuer must be an https:// URL without a user name or query,"
                    + " such as https://auth.example.org. http:// is allowed only for localhost.");
        }
        if (issuer.endsWith(DISCOVERY_PATH)) {
            throw new IllegalArgumentException("Remove " + DISCOVERY_PATH + " from the end of lake.oidc.issuer.");
        }
    }

    /** Whether nobody on the network can read or change the requests to a URL. */
    static boolean isSecureUrl(String text) {
        try {
            var url = new URI(text);
            if (url.getHost() == null || url.getUserInfo() != null || url.getFragment() != null) {
                return false;
            }
            String schemes = LOOPBACK.matcher(url.getHost()).matches() ? "https?" : "https";
            return url.getPort() <= MAX_PORT && String.valueOf(url.getScheme()).matches(schemes);
        } catch (URISyntaxException e) {
            return false;
        }
    }

    String discoveryUrl() {
        return removeFinalSlash(issuer) + DISCOVERY_PATH;
    }

    /** Whether a discovery document with this issuer describes the configured provider. */
    boolean isIssuer(String other) {
        return removeFinalSlash(issuer).equals(removeFinalSlash(other));
    }

    private static String removeFinalSlash(String url) {
        return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
    }

    /** Omits the client secret. */
    @Override
    public String toString() {
        return "OidcConfig[issuer=%s, clientId=%s, name=%s]".formatted(issuer, clientId, name);
    }
}
