package datapunk.lake.formats.mail;

import java.util.regex.Pattern;

/** Recognises what programs write in place of a message ID when they have none. */
public final class MessageIds {
    private static final Pattern SIGNS = Pattern.compile("[^\\p{L}\\p{N}@]+");
    private static final Pattern PLACEHOLDER = Pattern.compile("(?i)(?:null|nil|undefined)?@.*"
            + "|0*@(?:0*|null|nil|none|undefined|localhost)"
            + "|0*|null|nil|none|undefined|unknown|empty|missing|invalid|false|nan|na|objectobject"
            + "|(?:no)?(?:message|msg)?id");

    private MessageIds() {}

    /** Whether this ID identifies nothing, as {@code <>}, {@code <0>} and {@code (null)} do. */
    public static boolean isPlaceholder(String id) {
        return PLACEHOLDER.matcher(SIGNS.matcher(id).replaceAll("")).matches();
    }
}
