package datapunk.lake.bus.trace;

import java.util.regex.Pattern;

/** Removes user data from error messages for the log. Libraries quote the input that they refuse. */
public final class ErrorText {
    private static final int MAX_CHARACTERS = 500;

    /** A name in the schema, or else all that follows a quotation mark, since the quoted text may contain more. */
    private static final Pattern QUOTED = Pattern.compile(
            "((?:constraint|relation|column|table|index|database|role|user) \"[\\w.-]+\")|(?<![\\p{L}\\d])[\"'“„«»`].*");

    private static final Pattern URL_PATH = Pattern.compile("(?<!\\w)(\\w++://)(?:[^/\\s]*@)?([^/?\\s]*)\\S*");
    private static final Pattern COORDINATE = Pattern.compile("(?<![\\d.:])\\d{1,3}\\.\\d{3,}(?![\\d]|\\.\\d)");

    /** Letters and digits mixed, as in a key but not in a class name or a UUID. */
    private static final Pattern KEY =
            Pattern.compile("(?<![\\w-])(?!\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-)(?=[\\w-]*\\d)[\\w-]{20,}");

    private ErrorText() {}

    /** The class of an error and its message, without quoted text, URL paths, coordinates and keys. */
    public static String of(Throwable error) {
        String message = error.getMessage();
        return error.getClass().getName() + (message == null ? "" : ": " + of(message));
    }

    /** The first line of a message, without quoted text, URL paths, coordinates and keys. */
    public static String of(String message) {
        String line = message.lines().findFirst().orElse("");
        String text = line.length() > MAX_CHARACTERS ? line.substring(0, MAX_CHARACTERS) + "…" : line;
        text = QUOTED.matcher(text).replaceAll(found -> found.group(1) == null ? "…" : "$1");
        text = URL_PATH.matcher(text).replaceAll("$1$2");
        return KEY.matcher(COORDINATE.matcher(text).replaceAll("…")).replaceAll("…");
    }
}
