package datapunk.lake.alerts.notify;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Set;

/** Reads the URL of a receiver. Errors do not quote it, because its path and credentials are secret. */
final class ReceiverUrl {
    private ReceiverUrl() {}

    /** @param expected the error, which says what is expected */
    static URI parse(String text, Set<String> schemes, String expected) {
        try {
            var url = new URI(new URI(text).toASCIIString());
            if (url.getHost() != null
                    && schemes.contains(String.valueOf(url.getScheme()))
                    && url.getPort() != 0
                    && url.getPort() <= 65_535) {
                return url;
            }
        } catch (URISyntaxException _) {
            throw new IllegalArgumentException(expected);
        }
        throw new IllegalArgumentException(expected);
    }

    static String server(URI url) {
        return url.getScheme() + "://" + url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
    }
}
