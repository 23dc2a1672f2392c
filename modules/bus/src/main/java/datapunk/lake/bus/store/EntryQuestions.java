package datapunk.lake.bus.store;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Questions about what a person read, wrote, saw and did. */
public final class EntryQuestions {
    /** Stays and fixes decide the zone of a time that has none. */
    private static final Scope SCOPE = Scope.of(
            Period.ALWAYS,
            Stream.concat(
                            ObservationKind.ENTRIES.stream(),
                            Stream.of(ObservationKind.STAY, ObservationKind.MOVE, ObservationKind.FIX))
                    .collect(Collectors.toSet()));

    private EntryQuestions() {}

    /**
     * What was read, written, seen and done: mails, photos, notes, workouts. Each is told once, whoever states it.
     *
     * @param period what overlaps it
     * @param zone time zone of times without one on days when the user's zone is unknown, such as {@code Europe/Berlin}
     */
    public record Entries(Owner owner, Period period, String zone) implements Question {
        @Override
        public Scope scope() {
            return SCOPE;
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
