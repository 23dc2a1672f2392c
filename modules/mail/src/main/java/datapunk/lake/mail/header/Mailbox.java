package datapunk.lake.mail.header;

import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A sender, recipient or attendee. Either part may be empty.
 *
 * @param address in lower case
 */
public record Mailbox(String name, String address) {
    private static final Pattern ADDRESS = Pattern.compile("[^\\s\\p{Cntrl}<>]{1,320}@[^\\s\\p{Cntrl}<>@]{1,320}");

    /** Parses {@code Name <address>}, an address or a name, as items store their people. */
    public static Mailbox parse(String person) {
        String text = person.strip();
        int open = text.endsWith(">") ? text.lastIndexOf('<') : -1;
        String address =
                open < 0 ? text : text.substring(open + 1, text.length() - 1).strip();
        return ADDRESS.matcher(address).matches()
                ? new Mailbox(text.substring(0, Math.max(open, 0)).strip(), address.toLowerCase(Locale.ROOT))
                : new Mailbox(text, "");
    }

    /** As the API returns it. */
    public JsonObject json() {
        return new JsonObject().put("name", name).put("address", address);
    }
}
