package datapunk.lake.bus.store.live;

import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.live.Position;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/** Something that happened in an account, as subscribers are told of it. */
public sealed interface Event {
    /** Grows within an account in the order of commits, and is never given again; below 2^53. */
    long id();

    /** What it tells of. */
    default Type type() {
        return switch (this) {
            case Located _ -> Type.POSITION;
            case Crossed crossed -> crossed.entered() ? Type.ENTER : Type.LEAVE;
            case ImportEnded _ -> Type.IMPORT;
            case DaysChanged _ -> Type.DAYS;
        };
    }

    /** What events tell of. Codes are stored, so they never change. */
    enum Type {
        POSITION,
        IMPORT,
        DAYS,
        ENTER,
        LEAVE;

        /** The type with this code, if there is one. */
        public static Optional<Type> of(String code) {
            return Arrays.stream(values())
                    .filter(type -> type.code().equals(code))
                    .findAny();
        }

        /** The name in SQL and the API. */
        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A device has sent a position that is newer than all before it.
     *
     * @param device its id
     * @param name its name when the event is read
     * @param own whether it tells where the person is
     * @param battery percent, or NaN
     */
    record Located(long id, String device, String name, boolean own, Position position, double battery)
            implements Event {}

    /**
     * A device has entered or left a geofence.
     *
     * @param geofence its ID
     * @param geofenceName its name when the event is read, or its ID if it was removed since
     * @param at the device, and the point that decided it
     */
    record Crossed(long id, boolean entered, String geofence, String geofenceName, Located at) implements Event {}

    /** An import has ended. Status and counts are those of its ledger when the event is read. */
    record ImportEnded(long id, UUID importId, Ledger.Status status, Ledger.Counts counts) implements Event {}

    /**
     * What the lake says of some UTC days has changed.
     *
     * @param extent from the first of them to the last; all time if they are not known
     * @param days each of them, ascending; empty if they are more than {@link #MOST_LISTED} or not known
     */
    record DaysChanged(long id, Period extent, List<LocalDate> days) implements Event {
        /** Most days that are named one by one. */
        public static final int MOST_LISTED = 31;

        public DaysChanged {
            days = List.copyOf(days);
        }
    }
}
