package datapunk.lake.bus.search;

import datapunk.lake.bus.json.JsonField;
import java.time.LocalDate;
import java.util.Optional;

/**
 * A structured question about the user's history. As JSON, it is the {@code interpretation} of an answer, and its
 * fields are the parameters that ask it again.
 *
 * @param measure what is added up or compared; empty for the subject's default
 * @param by the rows of a rank, the different things to count, the unit of an average, or the day with the largest sum
 * @param from the first local day
 * @param to the last local day, included
 * @param time the local time as {@code HH:mm}, for {@link Operation#AT}
 */
public record HistoryQuery(
        Operation operation,
        Subject subject,
        @JsonField(omitEmpty = true) Optional<Measure> measure,
        @JsonField(omitEmpty = true) Optional<Grouping> by,
        @JsonField(omitEmpty = true) Optional<LocalDate> from,
        @JsonField(omitEmpty = true) Optional<LocalDate> to,
        @JsonField(omitEmpty = true) Optional<String> time,
        @JsonField(inline = true) HistoryConditions conditions) {

    /** What is computed. */
    public enum Operation {
        /** The stays of up to seven days, or the stay or move at a time. */
        AT,
        FIRST,
        LAST,
        /** The number of records or days; with {@code by}, that of different towns, artists and so on. */
        COUNT,
        TOTAL,
        /** The mean for each record, or with {@code by} for each day, week, month or year. */
        AVERAGE,
        /** The largest record, or with {@code by} the day with the largest sum. */
        LARGEST,
        RANK,
        /** The records themselves: the newest first, or with a measure the largest. */
        LIST
    }

    /** What the question is about. */
    public enum Subject {
        VISITS,
        DAYS,
        COUNTRIES,
        TRIPS,
        MOVES,
        CONTACT,
        WORKOUTS,
        STEPS,
        SLEEP,
        PLAYS,
        PHOTOS
    }

    /** A quantity. */
    public enum Measure {
        COUNT("count"),
        DISTANCE("m"),
        DURATION("s"),
        /** Different local days. */
        DAYS("day"),
        NIGHTS("night");

        private final String unit;

        Measure(String unit) {
            this.unit = unit;
        }

        /** The unit of its values. */
        public String unit() {
            return unit;
        }
    }

    /** What records are grouped by. */
    public enum Grouping {
        DAY,
        WEEK,
        MONTH,
        YEAR,
        WEEKDAY,
        PLACE,
        TOWN,
        COUNTRY,
        PERSON,
        ARTIST,
        TRACK,
        MODE,
        SPORT;

        /** Whether it is a length of time. */
        public boolean isInterval() {
            return compareTo(YEAR) <= 0;
        }

        /** Whether it says where the user was. */
        public boolean isLocation() {
            return this == PLACE || this == TOWN || this == COUNTRY;
        }
    }

    /** The same question with other conditions. */
    public HistoryQuery with(HistoryConditions others) {
        return new HistoryQuery(operation, subject, measure, by, from, to, time, others);
    }
}
