package datapunk.lake.bus.search;

import datapunk.lake.bus.json.JsonField;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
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
 * @param sides the complete question of each side, for {@link Operation#COMPARE}; see {@link ComparedSides}
 */
public record HistoryQuery(
        Operation operation,
        Subject subject,
        @JsonField(omitEmpty = true) Optional<Measure> measure,
        @JsonField(omitEmpty = true) Optional<Grouping> by,
        @JsonField(omitEmpty = true) Optional<LocalDate> from,
        @JsonField(omitEmpty = true) Optional<LocalDate> to,
        @JsonField(omitEmpty = true) Optional<String> time,
        @JsonField(inline = true) HistoryConditions conditions,
        @JsonField(inline = true) HistoryLimits limits,
        @JsonField(inline = true, omitEmpty = true) Optional<HistoryRelation> relation,
        @JsonField(hidden = true) List<HistoryQuery> sides) {

    public HistoryQuery {
        sides = List.copyOf(sides);
    }

    /** A question without a related query. */
    public HistoryQuery(
            Operation operation,
            Subject subject,
            Optional<Measure> measure,
            Optional<Grouping> by,
            Optional<LocalDate> from,
            Optional<LocalDate> to,
            Optional<String> time,
            HistoryConditions conditions,
            HistoryLimits limits,
            List<HistoryQuery> sides) {
        this(operation, subject, measure, by, from, to, time, conditions, limits, Optional.empty(), sides);
    }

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
        LIST,
        /** {@link #LARGEST} reversed, or with another {@code by} than the day {@link #RANK} reversed. */
        SMALLEST,
        /** One value for each of two to four sides. */
        COMPARE,
        /** The first appointment, birthday or booking that is still to come. */
        NEXT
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
        PHOTOS,
        /** Films, episodes and videos. */
        WATCHES,
        /** Appointments. */
        EVENTS,
        POSTS,
        SEARCHES,
        /** Visits to web pages. */
        PAGES,
        NOTES,
        /** The daily values of one health series, which the condition {@code kind} names. */
        HEALTH,
        /** The periods in which the user lived in one place. */
        HOMES,
        /** Seeing a person, as past appointments and photos show it. */
        ENCOUNTERS,
        BIRTHDAYS,
        /** The payments that left the user's accounts, less refunds and without transfers between them. */
        SPENDING,
        /** What was booked or ordered, with its price if a booking, an order or a text states it. */
        PURCHASES;

        /** Whether its records have amounts of money. */
        public boolean isMoney() {
            return this == SPENDING || this == PURCHASES;
        }
    }

    /** A quantity. */
    public enum Measure {
        COUNT("count"),
        DISTANCE("m"),
        DURATION("s"),
        /** Different local days. */
        DAYS("day"),
        NIGHTS("night"),
        /** The value of a health series, which has its own unit. */
        VALUE(""),
        /** The mean heart rate of a workout. */
        HEART_RATE("bpm"),
        ENERGY("kcal"),
        /** The ascent of a workout. */
        ELEVATION("m"),
        /** Money, which is combined only within one currency. */
        AMOUNT("money");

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
        SPORT,
        /** The local hour in which a record starts, from {@code 00} to {@code 23}. */
        HOUR,
        /** The series, film, website, search, counterparty, or title of an appointment or purchase. */
        TITLE;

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
        return new HistoryQuery(operation, subject, measure, by, from, to, time, others, limits, relation, sides);
    }

    /** The same question with another operation, measure and grouping. */
    public HistoryQuery with(Operation other, Optional<Measure> otherMeasure, Optional<Grouping> otherGrouping) {
        return new HistoryQuery(
                other, subject, otherMeasure, otherGrouping, from, to, time, conditions, limits, relation, sides);
    }

    /** The same question with other limits. */
    public HistoryQuery with(HistoryLimits others) {
        return new HistoryQuery(operation, subject, measure, by, from, to, time, conditions, others, relation, sides);
    }

    /** The same question with another related query. */
    public HistoryQuery with(HistoryRelation other) {
        return new HistoryQuery(
                operation, subject, measure, by, from, to, time, conditions, limits, Optional.of(other), sides);
    }

    /** The same question about other days. */
    public HistoryQuery withPeriod(Optional<LocalDate> first, Optional<LocalDate> last) {
        return new HistoryQuery(
                operation, subject, measure, by, first, last, time, conditions, limits, relation, sides);
    }

    /** Lists for each side the fields in which it differs from this question. */
    @JsonField(value = "sides", omitEmpty = true)
    public List<Map<String, Object>> listDifferences() {
        return ComparedSides.listDifferences(this);
    }
}
