package datapunk.lake.formats.applenotes;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * A note, a folder, an attachment or an account. Core Data keeps them all in one table and numbers the columns of the same
 * name, differently in each version of Notes. A row fills only one of them, so here they have no number: {@code ZTITLE}
 * is {@code ZTITLE1} of a note and {@code ZTITLE2} of a folder.
 *
 * @param values empty if the row is missing or unreadable
 */
record NoteObject(long rowId, Map<String, Object> values) {
    /** The start of 2001, from which Core Data counts seconds. */
    private static final long EPOCH_MILLIS = 978_307_200_000L;

    private static final double MAX_SECONDS = 1e11;
    private static final Pattern NUMBER = Pattern.compile("(?<!\\d)\\d++$");

    static NoteObject of(long rowId, Map<String, Object> row) {
        Map<String, Object> values = new HashMap<>();
        row.forEach((column, value) -> values.putIfAbsent(removeNumber(column), value));
        return new NoteObject(rowId, values);
    }

    static String removeNumber(String column) {
        return NUMBER.matcher(column).replaceFirst("");
    }

    /** Returns the bytes of its texts, roughly. */
    long measure() {
        return values.values().stream()
                .mapToLong(value -> value instanceof String text ? (long) Character.BYTES * text.length() : 0)
                .sum();
    }

    String getText(String column) {
        return values.get(column) instanceof String text ? text : "";
    }

    long getNumber(String column) {
        return values.get(column) instanceof Number number ? number.longValue() : 0;
    }

    boolean isSet(String column) {
        return getNumber(column) != 0;
    }

    OptionalLong findTime(String column) {
        return values.get(column) instanceof Number seconds && Math.abs(seconds.doubleValue()) < MAX_SECONDS
                ? OptionalLong.of(EPOCH_MILLIS + (long) Math.floor(seconds.doubleValue() * 1000))
                : OptionalLong.empty();
    }
}
