package datapunk.lake.model;

/** The attribute of a record whose location went with a deleted period, when its file was read with other options. */
public final class FormerPeriod {
    /** It is never stored, because the item is either left out or redacted. */
    public static final String ATTRIBUTE = "former period";

    private FormerPeriod() {}

    /** Adds it to a JSON object. */
    public static String add(String attributes, long start) {
        return prefix(start) + (attributes.equals("{}") ? "" : ",") + attributes.substring(1);
    }

    /** Whether these attributes name the period with this start. */
    public static boolean isIn(String attributes, long start) {
        return attributes.startsWith(ATTRIBUTE, 2) && attributes.startsWith(prefix(start));
    }

    /** In base 36, the time cannot be masked as a card number. */
    private static String prefix(long start) {
        return "{\"" + ATTRIBUTE + "\":\"" + Long.toString(start, Character.MAX_RADIX) + "\"";
    }
}
