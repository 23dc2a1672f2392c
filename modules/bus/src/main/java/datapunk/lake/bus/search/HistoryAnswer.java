package datapunk.lake.bus.search;

import datapunk.lake.bus.json.JsonField;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The answer to a {@link HistoryQuery}.
 *
 * @param interpretation the question, with names in full and the measure that was used
 * @param value for a count, total, average, largest or smallest; for a first or last record only if a measure was asked for
 * @param unit of the value and of the rows' values
 * @param date the local day for at, first, last, next, largest and smallest
 * @param name the place, person or title of that record, or the name of the smallest group
 * @param ties the number of other records or groups with the winning value, if there are any
 * @param totalRows the number of rows on all pages, for a rank or list
 * @param evidence up to ten records; for first, last and largest, the answer itself comes first
 */
public record HistoryAnswer(
        HistoryQuery interpretation,
        @JsonField(omitEmpty = true) Optional<Number> value,
        @JsonField(omitEmpty = true) String unit,
        @JsonField(omitEmpty = true) Optional<LocalDate> date,
        @JsonField(omitEmpty = true) String name,
        @JsonField(omitEmpty = true) OptionalInt ties,
        @JsonField(omitEmpty = true) List<Row> rows,
        @JsonField(value = "total_rows", omitEmpty = true) OptionalInt totalRows,
        List<Evidence> evidence,
        @JsonField(omitEmpty = true) Optional<Anchor> anchor,
        @JsonField(inline = true) Gaps gaps,
        @JsonField(inline = true, omitEmpty = true) Optional<MoneyResult> money) {

    /**
     * The records that the related query has found.
     *
     * @param name their place, person or title, if they all have the same
     * @param date the first day of the first
     * @param lastDate the last day of the last
     * @param id of a single one that is a search result
     */
    public record Anchor(
            @JsonField(omitEmpty = true) String name,
            LocalDate date,
            @JsonField("last_date") LocalDate lastDate,
            @JsonField(omitEmpty = true) String id,
            int count) {}

    /** The same answer to another form of its question, with the anchor that was found for it. */
    public HistoryAnswer with(HistoryQuery question, Optional<Anchor> found) {
        return new HistoryAnswer(
                question, value, unit, date, name, ties, rows, totalRows, evidence, found, gaps, money);
    }

    /**
     * What an answer about spending or purchases has in addition.
     *
     * @param amounts the result in each currency. An answer about spending has them in place of a value
     * @param currency that of all amounts in the answer, unless it has several or none
     * @param sources the kinds of records that were used
     * @param withoutPlace the payments that a question about a place or trip had to leave out
     */
    public record MoneyResult(
            @JsonField(omitEmpty = true) List<Amount> amounts,
            @JsonField(omitEmpty = true) String currency,
            Set<Source> sources,

            @JsonField(value = "payments_without_place", omitEmpty = true)
            OptionalInt withoutPlace) {}

    /** An exact decimal with a point, in the currency with an ISO 4217 code. */
    public record Amount(String currency, String amount) {}

    /** A kind of record that states an amount of money. */
    public enum Source {
        PAYMENTS,
        BOOKINGS,
        ORDERS,
        /** The labelled totals of emails and documents. */
        TEXTS
    }

    /** Is {@code true} for a count of what photos seem to show, and otherwise absent. */
    @JsonField(value = "approximate", omitEmpty = true)
    Optional<Boolean> isApproximate() {
        return Optional.of(true)
                .filter(_ -> !interpretation.conditions().shows().isEmpty());
    }

    /** A row of a table. */
    public sealed interface Row {}

    /**
     * A row of a rank. Its name may be a day, the Monday of a week, {@code 2022-10}, a year, an hour such as
     * {@code 07}, or the code of a weekday, mode or sport.
     *
     * @param code of a country
     * @param id of a place or person
     * @param detail the artist of a track, the town of a place or the country of a town
     * @param date the last day that counts towards it
     * @param isFromPhotos whether any of its days is known only from photos
     * @param money its value as an exact amount, if that is money
     */
    public record GroupRow(
            String name,
            @JsonField(omitEmpty = true) String code,
            @JsonField(omitEmpty = true) String id,
            @JsonField(omitEmpty = true) String detail,
            Number value,
            @JsonField(omitEmpty = true) Optional<LocalDate> date,

            @JsonField(value = "from_photos", omitEmpty = true)
            boolean isFromPhotos,

            @JsonField(inline = true, omitEmpty = true) Optional<Amount> money)
            implements Row {
        /** A row that owes nothing to photos. */
        public GroupRow(String name, String code, String id, String detail, Number value, Optional<LocalDate> date) {
            this(name, code, id, detail, value, date, false, Optional.empty());
        }
    }

    /**
     * A stay, move, workout or other record. The name of a move is that of its ends, as in {@code Home – Work}.
     *
     * @param id of a workout, message or photo
     * @param zone the time zone at its start
     * @param date the local day of its start
     * @param value its amount in the measure that the list is sorted by
     * @param isFromPhotos whether any of its days is known only from photos, so that its times give no duration
     * @param money what was paid for it
     */
    public record RecordRow(
            String name,
            @JsonField(omitEmpty = true) String town,
            @JsonField(omitEmpty = true) String id,
            @JsonField(omitEmpty = true) String mode,
            @JsonField(omitEmpty = true) String sport,
            Instant start,
            Instant end,
            String zone,
            LocalDate date,

            @JsonField(value = "distance_m", omitEmpty = true)
            Optional<Long> metres,

            @JsonField(omitEmpty = true) Optional<Number> value,

            @JsonField(value = "from_photos", omitEmpty = true)
            boolean isFromPhotos,

            @JsonField(inline = true, omitEmpty = true) Optional<Amount> money)
            implements Row {
        /** A row that owes nothing to photos. */
        public RecordRow(
                String name,
                String town,
                String id,
                String mode,
                String sport,
                Instant start,
                Instant end,
                String zone,
                LocalDate date,
                Optional<Long> metres,
                Optional<Number> value) {
            this(name, town, id, mode, sport, start, end, zone, date, metres, value, false, Optional.empty());
        }
    }

    /** A record behind an answer. It has an ID if it is a search result, and may name its place, person or title. */
    public record Evidence(
            LocalDate date,
            @JsonField(omitEmpty = true) String id,
            @JsonField(omitEmpty = true) String name,

            @JsonField(value = "from_photos", omitEmpty = true)
            boolean isFromPhotos) {
        /** A record whose day is not taken from photos. */
        public Evidence(LocalDate date, String id, String name) {
            this(date, id, name, false);
        }
    }

    /**
     * What an answer cannot account for.
     *
     * @param days the days of the period, between the first and last record, without location, steps or sleep
     * @param recordsWithoutValue the matching records that lack the measure, such as a workout without a distance
     * @param dataFrom the first day with location, steps or sleep, if the period begins earlier
     * @param dataTo the last such day, if the period and today are both later
     * @param photoDays the days that count although only photos tell where the user was, if there are any
     */
    public record Gaps(
            @JsonField("days_without_data") int days,
            @JsonField("records_without_value") int recordsWithoutValue,

            @JsonField(value = "data_from", omitEmpty = true)
            Optional<LocalDate> dataFrom,

            @JsonField(value = "data_to", omitEmpty = true) Optional<LocalDate> dataTo,

            @JsonField(value = "from_photos", omitEmpty = true)
            OptionalInt photoDays) {
        /** Gaps without days from photos. */
        public Gaps(int days, int recordsWithoutValue, Optional<LocalDate> dataFrom, Optional<LocalDate> dataTo) {
            this(days, recordsWithoutValue, dataFrom, dataTo, OptionalInt.empty());
        }

        /** The same with a number of days from photos, which may be zero. */
        public Gaps withPhotoDays(int count) {
            return new Gaps(
                    days,
                    recordsWithoutValue,
                    dataFrom,
                    dataTo,
                    count == 0 ? OptionalInt.empty() : OptionalInt.of(count));
        }
    }
}
