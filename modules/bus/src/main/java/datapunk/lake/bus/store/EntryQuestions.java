package datapunk.lake.bus.store;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.ForeignParts;
import datapunk.lake.model.kind.KindGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Questions about what a person read, wrote, saw and did. */
public final class EntryQuestions {
    /** Stays and fixes decide the zone of a time that has none. */
    private static final Scope SCOPE = Scope.of(
            Period.ALWAYS,
            Stream.concat(
                            ObservationKind.ENTRIES.stream(),
                            Stream.of(
                                    ObservationKind.STAY,
                                    ObservationKind.MOVE,
                                    ObservationKind.FIX,
                                    ObservationKind.PLACE))
                    .collect(Collectors.toSet()));

    private EntryQuestions() {}

    /**
     * What was read, written, seen and done: mails, photos, notes, workouts. Each is told once, whoever states it.
     *
     * @param period what overlaps it
     * @param zone time zone of times without one on days when the user's zone is unknown, such as {@code Europe/Berlin}
     * @param withheld those of {@link ForeignParts#GROUPS} that the caller may not read. The texts lack their parts.
     *     Without places, all times without a zone are read in the given one.
     */
    public record Entries(Owner owner, Period period, String zone, List<KindGroup> withheld) implements Question {
        /** For a caller who may read everything. */
        public Entries(Owner owner, Period period, String zone) {
            this(owner, period, zone, List.of());
        }

        @Override
        public Scope scope() {
            return SCOPE;
        }

        @Override
        public TimelineScope timelineScope() {
            return TimelineScope.around(period);
        }

        @Override
        public String words() {
            return "entries, " + period.words();
        }
    }

    /** On which days there are entries, for a life of which no places are known. @param zone that the days are in */
    public record EntryDays(Owner owner, String zone) implements Question {
        /** The UTC days. */
        public EntryDays(Owner owner) {
            this(owner, "UTC");
        }

        @Override
        public Scope scope() {
            return SCOPE;
        }

        @Override
        public String words() {
            return "days with entries";
        }
    }

    /** The profiles of a Netflix account, and which of their plays are shown. */
    public record ViewingProfiles(Owner owner) implements Question {
        @Override
        public Scope scope() {
            return Scope.of(Period.ALWAYS, Set.of(ObservationKind.WATCH));
        }

        @Override
        public String words() {
            return "viewing profiles";
        }
    }

    /**
     * The top artists, tracks and shows.
     *
     * @param periods disjoint; a play counts if it starts in one
     * @param limit the length of each list, 1 to {@link #MAX_LIMIT}
     * @param zone of the rare play without one. Taking it from positions would let every live point invalidate the result
     */
    public record Listening(Owner owner, List<Period> periods, int limit, String zone) implements Question {
        /** The longest list. */
        public static final int MAX_LIMIT = 200;

        public Listening {
            periods = List.copyOf(periods);
        }

        /** The same for the parts of its periods that lie within other disjoint periods. */
        public Listening within(List<Period> others) {
            List<Period> shared = new ArrayList<>();
            for (Period own : periods) {
                for (Period other : others) {
                    if (own.from() < other.to() && other.from() < own.to()) {
                        shared.add(new Period(Math.max(own.from(), other.from()), Math.min(own.to(), other.to())));
                    }
                }
            }
            return new Listening(owner, shared, limit, zone);
        }

        @Override
        public Scope scope() {
            return Scope.of(Period.ALWAYS, Set.of(ObservationKind.WATCH));
        }

        @Override
        public String words() {
            return "listening, " + (periods.size() == 1 ? periods.getFirst().words() : periods.size() + " periods");
        }
    }

    /**
     * The IDs of the records of audio, in and around a period, that {@link Listening} leaves out as {@code copies} with a
     * wrong time. Only Spotify's account data and records with an ambiguous time zone can be among them.
     */
    public record PlayCopies(Owner owner, Period period, String zone) implements Question {
        @Override
        public Scope scope() {
            return Scope.of(Period.ALWAYS, Set.of(ObservationKind.WATCH));
        }

        @Override
        public String words() {
            return "copies of plays, " + period.words();
        }
    }

    /** The IDs of the activities with a guessed time zone that the days of a period leave out as {@code copies}. */
    public record ActivityCopies(Owner owner, Period period, String zone) implements Question {
        @Override
        public Scope scope() {
            return Scope.of(
                    Period.ALWAYS,
                    Set.of(
                            ObservationKind.WEB_VISIT,
                            ObservationKind.SEARCH,
                            ObservationKind.WATCH,
                            ObservationKind.APP_USE));
        }

        @Override
        public String words() {
            return "copies of activities, " + period.words();
        }
    }

    /**
     * The appointments of all time that are neither cancelled nor birthdays, each with the starts of its occurrences.
     *
     * @param until UTC milliseconds. Only the first occurrence of each appointment from then on is included
     */
    public record Agenda(Owner owner, long until) implements Question {
        @Override
        public Scope scope() {
            return Scope.of(Period.ALWAYS, Set.of(ObservationKind.EVENT));
        }

        @Override
        public String words() {
            return "appointments, " + new Period(Long.MIN_VALUE, until).words();
        }
    }

    /** All that sources state of an entry. @param id as {@code /api/entries} gives it for this time zone */
    public record Entry(Owner owner, String id, String zone) implements Question {
        @Override
        public Scope scope() {
            return Scope.EVERYTHING;
        }

        @Override
        public String words() {
            return "entry " + id;
        }
    }
}
