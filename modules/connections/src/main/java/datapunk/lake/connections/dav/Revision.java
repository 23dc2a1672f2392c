package datapunk.lake.connections.dav;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * What decides between the versions of a part.
 *
 * @param content a hash that ignores the order of lines and those that feeds change with every request
 * @param start a hash of DTSTART
 * @param modified LAST-MODIFIED or REV in seconds since 1970, or 0
 */
record Revision(String content, int start, long sequence, long modified) {
    static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssX", Locale.ROOT).withZone(ZoneOffset.UTC);

    static long parseTime(String text) {
        String basic = text.replaceFirst("^(\\d{4})-(\\d\\d)-", "$1$2").replaceAll(":|\\.\\d+", "");
        try {
            return TIME.parse(basic, Instant::from).getEpochSecond();
        } catch (DateTimeException _) {
            return 0;
        }
    }

    Revision withContent(String other) {
        return new Revision(other, start, sequence, modified);
    }

    /**
     * Returns this revision, raised where that is needed to replace an earlier one. Without a higher sequence, the lake
     * would take a renamed appointment with another start for a different one.
     */
    Revision placeAfter(Revision earlier, long now) {
        if (content.equals(earlier.content)) {
            return earlier;
        }
        long lowest = earlier.sequence + (start == earlier.start ? 0 : 1);
        boolean isLater = earlier.modified > 0 && modified > earlier.modified;
        long time = isLater ? modified : Math.max(now, Math.max(modified, earlier.modified) + 1);
        return new Revision(content, start, Math.max(sequence, lowest), time);
    }
}
