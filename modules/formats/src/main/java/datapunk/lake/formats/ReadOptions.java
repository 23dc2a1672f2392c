package datapunk.lake.formats;

import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.Optional;

/**
 * How the user wants a file read. An option replaces a guess of the reader, never something that the file specifies.
 *
 * @param zone time zone of times that have none
 * @param dateOrder order of day, month and year in numeric dates
 * @param encoding character encoding of text that does not declare one
 */
public record ReadOptions(Optional<ZoneId> zone, Optional<DateOrder> dateOrder, Optional<Charset> encoding) {
    /** The reader decides everything. */
    public static final ReadOptions NONE = new ReadOptions(Optional.empty(), Optional.empty(), Optional.empty());

    /** The options, for {@link FormatReader#options}. */
    public enum Option {
        ZONE,
        DATE_ORDER,
        ENCODING
    }

    /** The order of the fields in a date such as {@code 03/04/21}. */
    public enum DateOrder {
        /** Day, month, year. */
        DMY,
        /** Month, day, year. */
        MDY,
        /** Year, month, day. */
        YMD
    }

    /** These options with another time zone. */
    public ReadOptions withZone(ZoneId value) {
        return new ReadOptions(Optional.of(value), dateOrder, encoding);
    }

    /** These options with another date order. */
    public ReadOptions withDateOrder(DateOrder value) {
        return new ReadOptions(zone, Optional.of(value), encoding);
    }

    /** These options with another encoding. */
    public ReadOptions withEncoding(Charset value) {
        return new ReadOptions(zone, dateOrder, Optional.of(value));
    }
}
