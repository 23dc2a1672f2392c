package datapunk.lake.model.correction;

import datapunk.lake.model.contact.BirthDate;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * What a person says about their own life. It is stronger than anything that sources state or that is worked out, and
 * stays when everything is worked out again. A stay or move is named by a moment in it, because its beginning and end may
 * be worked out differently later. Times are UTC milliseconds, positions 1e-7 degrees.
 */
public sealed interface Correction {

    /**
     * What a place is called.
     *
     * @param radius metres up to which the name looks for a place that has none
     * @param category an OpenStreetMap tag value such as {@code restaurant}, or empty
     */
    record NamePlace(int lon, int lat, String name, int radius, String category) implements Correction {
        /** The centre of a place may move this many metres and keep its name. */
        public static final int RADIUS = 100;

        public NamePlace(int lon, int lat, String name) {
            this(lon, lat, name, RADIUS);
        }

        public NamePlace(int lon, int lat, String name, int radius) {
            this(lon, lat, name, radius, "");
        }
    }

    /** A stay was at another place. */
    record MoveStay(long at, int lon, int lat, Optional<Span> within) implements Correction {
        public MoveStay(long at, int lon, int lat) {
            this(at, lon, lat, Optional.empty());
        }
    }

    /** A stay began and ended at other times. @param place where it was, in case it is no longer detected */
    record RetimeStay(long at, long start, long end, Optional<Span> within, Optional<Position> place)
            implements Correction {
        public RetimeStay(long at, long start, long end) {
            this(at, start, end, Optional.empty(), Optional.empty());
        }
    }

    /** All stays from the one that contains a moment to the one that contains another are one. */
    record MergeStays(long first, long last) implements Correction {}

    /** A stay was two, one before this moment and one after it. */
    record SplitStay(long at) implements Correction {}

    /** There was no such stay. */
    record HideStay(long at, Optional<Span> within) implements Correction {
        public HideStay(long at) {
            this(at, Optional.empty());
        }
    }

    /** There was this stay, whatever is worked out later. */
    record ConfirmStay(long start, long end, int lon, int lat) implements Correction {}

    /**
     * On the days of this time the person had a certain device with them.
     *
     * @param source name of the feed that has its fixes, such as {@code google.records}
     * @param device id as {@code /api/devices} gives it, or {@code 0} if the source names none
     */
    record CarryDevice(long start, long end, String source, String device) implements Correction {}

    /**
     * Nobody shall know where the person was in this time. All observations that say it are deleted for good, and later
     * imports leave them out.
     */
    record Delete(long start, long end) implements Correction {}

    /**
     * Which one is shown when a source states the same fix in several ways.
     *
     * @param source name of the feed, such as {@code google.records}
     * @param payload {@code most-complete}, {@code most-accurate} or {@code newest-export}
     * @param at only for the fix at this moment, if given
     */
    record PreferPayload(String source, String payload, OptionalLong at) implements Correction {}

    /**
     * How the person moved.
     *
     * @param mode such as {@code train}
     * @param detail such as {@code tram}, or an empty string for none; if absent, a move of the same mode keeps its own
     */
    record SetMode(long at, String mode, Optional<Span> within, Optional<String> detail) implements Correction {
        public SetMode(long at, String mode, Optional<Span> within) {
            this(at, mode, within, Optional.empty());
        }

        public SetMode(long at, String mode) {
            this(at, mode, Optional.empty());
        }
    }

    /** The user never travels by this mode, so it is never inferred. @param mode such as {@code ferry} */
    record DisableMode(String mode) implements Correction {}

    /** Which Netflix plays are the user's own activity. The latest choice applies. @param profiles none for all */
    record ChoosePlays(List<String> profiles, boolean previews) implements Correction {}

    /**
     * Says whether {@code other} is the same person as {@code person}. Both are IDs from the API for people,
     * so linking two contacts merges them. Later edits override earlier ones.
     */
    record LinkPerson(String person, String other, boolean isSame) implements Correction {}

    /** Sets the user's own birthday. The latest one applies, and an empty one leaves it to the user's card. */
    record SetBirthday(Optional<BirthDate> birthday) implements Correction {}

    /**
     * Says whether a source has ended, or after how many days new data is expected from it. The latest value of each
     * applies.
     *
     * @param interval 0 if no new data is expected
     */
    record SetSource(String source, Optional<Boolean> ended, Optional<Integer> interval) implements Correction {
        /** The longest interval, in days. */
        public static final int LONGEST_INTERVAL = 3650;
    }

    /** Sets the text of a note. The newest one for a subject counts, and an empty text deletes the note. */
    record SetNote(NoteSubject subject, String text) implements Correction {}

    /**
     * A move that the user added. It replaces whatever is derived for its time. The store fills in missing end points
     * and the distance before it saves the correction.
     *
     * @param mode such as {@code train}
     * @param detail such as {@code tram}, or empty
     */
    record AddMove(
            long start,
            long end,
            String mode,
            Optional<Position> from,
            Optional<Position> to,
            OptionalInt metres,
            String detail)
            implements Correction {
        public AddMove(
                long start, long end, String mode, Optional<Position> from, Optional<Position> to, OptionalInt metres) {
            this(start, end, mode, from, to, metres, "");
        }
    }

    /**
     * The time that a corrected stay or move lay within. It keeps the correction on the same part of the day when a later
     * derivation splits the entry or joins it with its neighbours.
     *
     * @param end exclusive
     */
    record Span(long start, long end) {
        /** Milliseconds that it shares with another period; 0 if none. */
        public long overlap(long from, long to) {
            return Math.max(0, Math.min(end, to) - Math.max(start, from));
        }

        /** Whether it covers at least half of another period. */
        public boolean coversMostOf(long from, long to) {
            return overlap(from, to) > 0 && 2 * overlap(from, to) >= to - from;
        }
    }

    /** A correction of a photo or video. Its files and records stay as they are. */
    sealed interface PhotoEdit extends Correction {
        /** The public ID of the photo or of any of its items. The store replaces it by one that outlasts corrections. */
        String photo();
    }

    /** A photo was taken at another time. @param clock the local time at its position, or where the user was */
    record RetimePhoto(String photo, LocalDateTime clock) implements PhotoEdit {}

    /** A photo was taken at another position. */
    record MovePhoto(String photo, int lon, int lat) implements PhotoEdit {}

    /** A change of albums or favourites, imported ones included. */
    sealed interface AlbumEdit extends Correction {
        /** The ID of the album, which is its folder if it was imported. */
        String album();
    }

    /** Adds photos to an album or the favourites, or removes them. They are identified as in {@link PhotoEdit}. */
    record FilePhotos(String album, List<String> photos, boolean isIncluded) implements AlbumEdit {
        /** Stands for the favourites in place of an album's ID. */
        public static final String FAVOURITES = "";
    }

    /** Creates or renames an album. */
    record NameAlbum(String album, String name, boolean isNew) implements AlbumEdit {}

    /** Deletes an album, but not its photos. */
    record DeleteAlbum(String album) implements AlbumEdit {}

    /** A correction of a document or attachment, and of all others with its bytes. The files stay as they are. */
    sealed interface DocumentEdit extends Correction {
        /** The document that it is about. */
        DocumentTarget document();
    }

    /** The public ID of a document. The store adds the hash of its file, if that is known. */
    record DocumentTarget(String id, Optional<UUID> content) {}

    /** Sets the title of a document. An empty name removes the title. */
    record NameDocument(DocumentTarget document, String name) implements DocumentEdit {}

    /** Sets the date of a document. Without one, it has its own date again. */
    record DateDocument(DocumentTarget document, Optional<LocalDate> date) implements DocumentEdit {}

    /**
     * Sets or removes a link of a payment. The latest one of each type applies.
     *
     * @param payment its public ID
     * @param other the ID of the other half of a transfer, of the refunded payment or of the receipt; else empty
     * @param at for a place, an instant at which the user was there
     */
    record LinkPayment(String payment, PaymentLink link, boolean isLinked, String other, OptionalLong at)
            implements Correction {}

    /** What a payment can be linked to. */
    enum PaymentLink {
        TRANSFER,
        REFUND,
        RECEIPT,
        PLACE
    }

    /** A correction of homes or trips. It changes no stay or move. */
    sealed interface LifeEdit extends Correction {
        /** The days that it is about. */
        DateRange days();
    }

    /** The user lived at this position, whatever is detected. */
    record SetHome(DateRange days, int lon, int lat) implements LifeEdit {}

    /** The place at this position was not the user's home. */
    record DismissHome(DateRange days, int lon, int lat) implements LifeEdit {}

    /** Sets the title of the trip that has most of these nights. An empty name removes the title. */
    record NameTrip(DateRange days, String name) implements LifeEdit {}

    /** These days were one trip, whatever is detected. The name may be empty. */
    record AddTrip(DateRange days, String name) implements LifeEdit {}

    /** The trips in these days were one. */
    record MergeTrips(DateRange days) implements LifeEdit {}

    /** What is detected in these days was not a trip. */
    record DismissTrip(DateRange days) implements LifeEdit {}

    /** A position in 1e-7 degrees. */
    record Position(int lon, int lat) {}

    /** A recorded point, identified by its time and position because those survive a re-import. */
    record Point(long time, int lon, int lat) {}

    /** Points that stay in the lake but do not count for the timeline. @param points at least one; sorted by time */
    record ExcludePoints(List<Point> points) implements Correction {
        /** About a metre: export formats round the same point differently. */
        private static final int TOLERANCE_E7 = 100;

        public ExcludePoints {
            if (points.isEmpty()) {
                throw new IllegalArgumentException("No points to exclude");
            }
            points = points.stream()
                    .sorted(Comparator.comparingLong(Point::time))
                    .toList();
        }

        /** The first time that can be excluded. */
        public long start() {
            return second(points.getFirst().time());
        }

        /** The last time that can be excluded, inclusive. */
        public long end() {
            return second(points.getLast().time()) + 999;
        }

        /** Whether one of the points is in the same second and within about a metre. */
        public boolean excludes(long time, int lonE7, int latE7) {
            long second = second(time);
            for (int i = firstFrom(second);
                    i < points.size() && second(points.get(i).time()) == second;
                    i++) {
                Point point = points.get(i);
                if (Math.abs((long) point.lon() - lonE7) <= TOLERANCE_E7
                        && Math.abs((long) point.lat() - latE7) <= TOLERANCE_E7) {
                    return true;
                }
            }
            return false;
        }

        private int firstFrom(long time) {
            int low = 0;
            int high = points.size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (points.get(middle).time() < time) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }

        private static long second(long time) {
            return time - Math.floorMod(time, 1000);
        }
    }
}
