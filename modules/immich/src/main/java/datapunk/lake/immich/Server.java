package datapunk.lake.immich;

import datapunk.lake.bus.Fault;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The address of an Immich server without {@code /api}, and the key for it.
 *
 * @param hasEdits what {@link ServerVersion#hasEdits} was when the last sync began
 */
record Server(String url, String apiKey, boolean hasEdits) {
    private static final int MAX_LENGTH = 500;
    private static final Fault BAD_URL = Fault.user(
            "url-malformed",
            "Enter the address at which you open Immich, such as http://192.168.1.20:2283, without a user name or"
                    + " query.");
    private static final Fault BAD_KEY = Fault.user(
            "immich-key-malformed", "Enter an API key. You can create one in Immich under Account Settings, API Keys.");

    /** Checks what a user has entered. */
    static Server of(String url, String apiKey) {
        String base = url.strip().replaceFirst("(/api|/photos)?/?$", "");
        try {
            var parsed = new URI(base);
            if (base.length() > MAX_LENGTH
                    || !base.matches("https?://[!-~]+")
                    || parsed.getHost() == null
                    || parsed.getPort() == 0
                    || parsed.getPort() > 65_535
                    || Stream.of(parsed.getUserInfo(), parsed.getQuery(), parsed.getFragment())
                            .anyMatch(Objects::nonNull)) {
                throw BAD_URL.exception();
            }
        } catch (URISyntaxException _) {
            throw BAD_URL.exception();
        }
        if (!apiKey.strip().matches("[!-~]{1," + MAX_LENGTH + "}")) {
            throw BAD_KEY.exception();
        }
        return new Server(base, apiKey.strip(), false);
    }

    String host() {
        return Objects.requireNonNullElse(URI.create(url).getHost(), url);
    }

    @Override
    public String toString() {
        return url;
    }
}
