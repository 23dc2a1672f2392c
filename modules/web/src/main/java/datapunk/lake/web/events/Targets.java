package datapunk.lake.web.events;

import datapunk.lake.bus.Fault;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Pattern;

/** Where webhooks may point. */
final class Targets {
    private static final int LONGEST = 2_000;
    private static final Pattern SCHEME = Pattern.compile("https?://.*");

    private Targets() {}

    /** Reads the address of a webhook; fault {@code url-malformed}. */
    static URI url(String text) {
        Fault wrong = Fault.user(
                "url-malformed",
                "The webhook URL must start with http:// or https://, such as"
                        + " http://homeassistant.local:8123/api/webhook/lake.");
        try {
            var url = new URI(text);
            if (text.length() > LONGEST
                    || !SCHEME.matcher(text).matches()
                    || url.getHost() == null
                    || url.getPort() == 0
                    || url.getPort() > 65_535) {
                throw wrong.exception();
            }
            return new URI(url.toASCIIString());
        } catch (URISyntaxException e) {
            throw wrong.exception();
        }
    }
}
