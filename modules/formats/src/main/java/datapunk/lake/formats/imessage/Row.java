package datapunk.lake.formats.imessage;

import datapunk.lake.formats.health.StatedValues;
import java.util.HexFormat;
import java.util.Map;

/** The values of a row. A missing one is empty or zero, because each release of Messages adds columns. */
record Row(Map<String, Object> values) {
    private static final long MILLIS_AT_2001 = 978_307_200_000L;
    private static final long MAX_SECONDS = 100_000_000_000L;

    String getText(String column) {
        return StatedValues.clean(values.getOrDefault(column, "").toString());
    }

    long getNumber(String column) {
        return values.get(column) instanceof Number number ? number.longValue() : 0;
    }

    /** Decodes a column that was selected as hexadecimal text. */
    byte[] getBytes(String column) {
        return HexFormat.of().parseHex(getText(column));
    }

    /** Converts seconds or nanoseconds since 2001 to Unix milliseconds; 0 if there is no time. */
    long getMillis(String column) {
        long time = getNumber(column);
        return time <= 0 ? 0 : MILLIS_AT_2001 + (time < MAX_SECONDS ? time * 1000 : ((time / 500_000) + 1) / 2);
    }

    /** When a message was last edited or unsent, or 0. */
    long getEditTime() {
        return Math.max(getMillis("date_edited"), getMillis("date_retracted"));
    }
}
