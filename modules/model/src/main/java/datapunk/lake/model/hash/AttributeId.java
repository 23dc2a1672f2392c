package datapunk.lake.model.hash;

import java.util.HexFormat;
import java.util.UUID;

/**
 * The form of an ID or a hash in an item's attributes: an {@code x} and 32 hexadecimal digits. It starts with a letter, so
 * that it is never masked as a card number.
 */
public final class AttributeId {
    /** A regular expression with one group, which {@link #parse} accepts. */
    public static final String GROUP = "(x\\p{XDigit}{32})";

    private static final int DIGITS_OF_LONG = 16;

    private AttributeId() {}

    /** Returns the text of an ID, without quotation marks. */
    public static String format(UUID id) {
        return "x" + id.toString().replace("-", "");
    }

    /** Returns the ID of a text that {@link #isValid}. */
    public static UUID parse(String text) {
        int middle = 1 + DIGITS_OF_LONG;
        return new UUID(
                HexFormat.fromHexDigitsToLong(text, 1, middle),
                HexFormat.fromHexDigitsToLong(text, middle, text.length()));
    }

    /** Whether a text has this form. It is faster than {@link #GROUP}. */
    static boolean isValid(String text) {
        boolean isValid = text.length() == 1 + 2 * DIGITS_OF_LONG && text.charAt(0) == 'x';
        for (int i = 1; isValid && i < text.length(); i++) {
            isValid = HexFormat.isHexDigit(text.charAt(i));
        }
        return isValid;
    }
}
