package datapunk.lake.web.streets;

import datapunk.lake.bus.Fault;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The part of a file that a request asks for.
 *
 * @param first offset of its first byte
 * @param bytes its length, above 0
 */
public record ByteRange(long first, long bytes) {
    private static final Pattern ONE = Pattern.compile("bytes=(\\d{0,18})-(\\d{0,18})");

    /**
     * Reads the header {@code Range}; fault {@code range-outside} if the file ends before it.
     *
     * @return empty for the whole file, also when several parts are wanted, which a server need not give
     */
    public static Optional<ByteRange> of(@Nullable String header, long fileBytes) {
        Matcher range = ONE.matcher(header == null ? "" : header.replace(" ", ""));
        if (!range.matches() || range.group(1).isEmpty() && range.group(2).isEmpty()) {
            return Optional.empty();
        }
        boolean fromEnd = range.group(1).isEmpty();
        long given = range.group(2).isEmpty() ? Long.MAX_VALUE : Long.parseLong(range.group(2));
        long first = fromEnd ? Math.max(0, fileBytes - given) : Long.parseLong(range.group(1));
        long last = fromEnd ? fileBytes - 1 : Math.min(given, fileBytes - 1);
        if (!fromEnd && given < first) {
            return Optional.empty();
        }
        if (first > last) {
            throw Fault.user(
                            "range-outside",
                            "The requested range is outside the file (" + fileBytes
                                    + " bytes). The file may have been replaced.")
                    .exception();
        }
        return Optional.of(new ByteRange(first, last - first + 1));
    }

    /** The header {@code Content-Range}. */
    public String header(long fileBytes) {
        return "bytes " + first + "-" + (first + bytes - 1) + "/" + fileBytes;
    }
}
