package datapunk.lake.bus.store;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A question about one owner's lake, whose {@link Answer} is ready to be sent. Every question is a record of plain
 * values, so that equal questions are equal records. It says itself all that the cache needs to know about it.
 */
public interface Question extends BusMessage {

    /** Whose lake. */
    Owner owner();

    /** What the answer can depend on. It stays true until a commit touches this. */
    Scope scope();

    /** What the result reads of the points and the timeline within that scope. */
    default TimelineScope timelineScope() {
        return TimelineScope.ALL;
    }

    /** The question in a few words, for people, such as {@code tile 5/16/10, all time}. */
    String words();

    /** The question as text: equal questions have equal keys, others never. */
    default String key() {
        return RecordText.of((Record) this);
    }

    /** The region of the cache that keeps the answer. */
    default QuestionRegion region() {
        return QuestionRegion.QUERIES;
    }

    /** Whether the answer comes faster from Redis than from the store, which holds for all but the simplest ones. */
    default boolean cheaperFromRedis() {
        return true;
    }

    /** One vector tile of the fixes, XYZ scheme in web mercator. @param z zoom 0 to 16 */
    record Tile(Owner owner, int z, int x, int y, Period period) implements Question {
        @Override
        public Scope scope() {
            return Scope.fixes(period).inTile(z, x, y);
        }

        @Override
        public String words() {
            return "tile " + z + "/" + x + "/" + y + ", " + period.words();
        }

        @Override
        public QuestionRegion region() {
            return QuestionRegion.TILES;
        }
    }

    /** A tile like that with ways, zoom 0 to 14. @param place id of the place where journeys begin or end, if not all */
    record Ways(Owner owner, int z, int x, int y, Period period, Optional<String> place) implements Question {
        @Override
        public Scope scope() {
            return LifePart.SCOPE;
        }

        @Override
        public TimelineScope timelineScope() {
            return TimelineScope.ROUTES;
        }

        @Override
        public String words() {
            return "routes " + z + "/" + x + "/" + y + ", " + period.words();
        }

        @Override
        public QuestionRegion region() {
            return QuestionRegion.TILES;
        }
    }

    /**
     * Fixes in an area, in order of time.
     *
     * @param device device id in unsigned hex, if only one is wanted
     * @param limit at most this many, 1 to 50,000
     * @param after cursor of the previous page
     * @param asOf UTC milliseconds: only what files state that were imported by then and are still here
     */
    record Points(
            Owner owner,
            Optional<Area> area,
            Period period,
            Optional<String> device,
            int limit,
            Optional<String> after,
            Optional<Long> asOf)
            implements Question {
        /** Everything that is here now. */
        public Points(
                Owner owner,
                Optional<Area> area,
                Period period,
                Optional<String> device,
                int limit,
                Optional<String> after) {
            this(owner, area, period, device, limit, after, Optional.empty());
        }

        @Override
        public Scope scope() {
            return asOf.isPresent() ? Scope.EVERYTHING : Scope.fixes(period).in(area);
        }

        @Override
        public String words() {
            return "points " + Area.words(area) + ", " + period.words();
        }

        @Override
        public boolean cheaperFromRedis() {
            return false;
        }
    }

    /** All fixes and items of one UTC day. @param day days since the epoch */
    record Day(Owner owner, int day) implements Question {
        /** The day. */
        public Period period() {
            return Period.days(day, day + 1);
        }

        @Override
        public Scope scope() {
            return Scope.of(period());
        }

        @Override
        public String words() {
            return "day " + LocalDate.ofEpochDay(day);
        }

        @Override
        public boolean cheaperFromRedis() {
            return false;
        }
    }

    /** The days with fixes in an area, and their number. */
    record Days(Owner owner, Optional<Area> area, Period period) implements Question {
        @Override
        public Scope scope() {
            return Scope.fixes(period).in(area);
        }

        @Override
        public String words() {
            return "days " + Area.words(area) + ", " + period.words();
        }
    }

    /** The fixes nearest to a position, degrees. @param limit 1 to 1,000 */
    record Nearest(Owner owner, double lon, double lat, int limit, Period period) implements Question {
        @Override
        public Scope scope() {
            return Scope.fixes(period);
        }

        @Override
        public String words() {
            return String.format(
                    Locale.ROOT, "the %d points nearest to %.5f, %.5f, %s", limit, lon, lat, period.words());
        }

        @Override
        public boolean cheaperFromRedis() {
            return false;
        }
    }

    /**
     * Items in order of time, those without time last.
     *
     * @param kind only this kind, empty text for all
     * @param newestFirst whether the latest comes first
     * @param limit at most this many, 1 to 10,000
     * @param after cursor of the previous page
     */
    record Shapes(
            Owner owner,
            Optional<Area> area,
            Period period,
            String kind,
            boolean newestFirst,
            int limit,
            Optional<String> after)
            implements Question {
        /** The first page, the earliest first. */
        public Shapes(Owner owner, Optional<Area> area, Period period, String kind, int limit) {
            this(owner, area, period, kind, false, limit, Optional.empty());
        }

        @Override
        public Scope scope() {
            return ObservationKind.of(kind)
                    .map(known -> Scope.of(period, Set.of(known)))
                    .orElseGet(() -> Scope.of(period));
        }

        @Override
        public String words() {
            return (newestFirst ? "latest " : "") + (kind.isEmpty() ? "observations" : kind) + " " + Area.words(area)
                    + ", " + period.words();
        }
    }

    /**
     * A page of what the person did.
     *
     * @param period what overlaps it
     * @param limit at most this many, 1 to 10,000
     * @param after cursor of the previous page
     */
    record Life(Owner owner, LifePart part, Period period, int limit, Optional<String> after) implements Question {
        @Override
        public Scope scope() {
            return part.scope();
        }

        @Override
        public TimelineScope timelineScope() {
            return switch (part) {
                case STAYS, MOVES, DIARY, NIGHTS, OUTLIERS -> TimelineScope.around(period);
                case YEARS, PLACES, UNNAMED, NOTES -> TimelineScope.TOTALS;
                default -> TimelineScope.ALL;
            };
        }

        @Override
        public String words() {
            return part.code() + ", " + period.words();
        }
    }

    /**
     * A whole life at one look: the town of each night, homes, trips and years.
     *
     * @param zone the viewer's, for the days of photos and emails; empty to leave these out
     * @param readable the kinds of data whose days count besides those of the timeline, in order
     */
    record Overview(Owner owner, Optional<String> zone, List<KindGroup> readable) implements Question {
        /** For a caller who may read everything. */
        public Overview(Owner owner, Optional<String> zone) {
            this(owner, zone, List.of(KindGroup.values()));
        }

        @Override
        public Scope scope() {
            return zone.isPresent() ? LifePart.YEARS.scope() : LifePart.SCOPE;
        }

        @Override
        public TimelineScope timelineScope() {
            return TimelineScope.TOTALS;
        }

        @Override
        public String words() {
            return "life";
        }
    }

    /**
     * The timeline around a period, without paths and sources. It has these tables, in order of time:
     * {@code days} (epoch day, start, end, zone), {@code stays} (start, end, site, 1 if it counts for its country),
     * {@code moves} (start, end, first site, last site, mode, metres) and {@code nights} (epoch day of the morning,
     * site). Each is the Base64 of its 64-bit numbers, row by row. Zones and modes are indexes into {@code words}. A
     * site is -1 or an index into {@code sites} (longitude and latitude in 1e-7 degrees, place ID, name).
     * {@code earlier} and {@code later} say whether the timeline goes on beyond them.
     *
     * @param withMoves whether to fill {@code moves}, the largest of the tables
     * @param withNights whether to fill {@code nights}
     */
    record Outline(Owner owner, Period period, boolean withMoves, boolean withNights) implements Question {
        @Override
        public Scope scope() {
            return LifePart.SCOPE;
        }

        @Override
        public String words() {
            return "outline, " + period.words();
        }
    }

    /**
     * The towns and days that the {@link Overview} takes from photos, except where the timeline has the same country on
     * that day. Each row of {@code sightings} has the epoch day, the time of the first photo, and its longitude and
     * latitude in 1e-7 degrees. They are in order of day and time.
     *
     * @param zone decides the date of a photo where the user's own zone is unknown
     */
    record PhotoSightings(Owner owner, String zone) implements Question {
        @Override
        public Scope scope() {
            return Scope.of(
                    Period.ALWAYS,
                    Set.of(ObservationKind.STAY, ObservationKind.MOVE, ObservationKind.MEDIA, ObservationKind.CHAT));
        }

        @Override
        public TimelineScope timelineScope() {
            return TimelineScope.TOTALS;
        }

        @Override
        public String words() {
            return "days known from photos";
        }
    }

    /** The moves that resemble the one in a period, so that a correction of its mode may apply to them too. */
    record SimilarMoves(Owner owner, Period period, int limit) implements Question {
        @Override
        public Scope scope() {
            return LifePart.SCOPE;
        }

        @Override
        public String words() {
            return "similar moves";
        }
    }

    /** A place with all its visits. @param id as {@code /api/places} gives it */
    record PlaceVisits(Owner owner, String id) implements Question {
        @Override
        public Scope scope() {
            return LifePart.SCOPE;
        }

        @Override
        public String words() {
            return "place " + id;
        }
    }

    /**
     * All visits to a geofence within a period, as an encoded {@code GeofenceVisits}.
     *
     * @param areaHash identifies the shape, so that a reshaped geofence has results of its own
     * @param period visits are cut off at its ends
     * @param zone the time zone of the months
     */
    record GeofenceHistory(Owner owner, String id, String areaHash, Period period, String zone) implements Question {
        /** A visit can begin long before the period, and any later stay or move shows that it is not ongoing. */
        @Override
        public Scope scope() {
            return Scope.of(Period.ALWAYS, Set.of(ObservationKind.STAY, ObservationKind.MOVE, ObservationKind.FIX));
        }

        @Override
        public String words() {
            return "geofence visits, " + period.words();
        }
    }

    /** Number of fixes and items, and their extent. */
    record Summary(Owner owner) implements Question {
        @Override
        public Scope scope() {
            return Scope.EVERYTHING;
        }

        @Override
        public String words() {
            return "summary";
        }
    }

    /** Number of fixes per month or day. @param byDay days instead of months */
    record Histogram(Owner owner, boolean byDay, Period period) implements Question {
        @Override
        public Scope scope() {
            return Scope.fixes(period);
        }

        @Override
        public String words() {
            return "histogram by " + (byDay ? "day" : "month") + ", " + period.words();
        }
    }

    /** The devices that stated fixes, with the names that the person gave them. */
    record Devices(Owner owner) implements Question {
        @Override
        public Scope scope() {
            return Scope.of(Period.ALWAYS, Set.of(ObservationKind.FIX, ObservationKind.DEVICE_STATE));
        }

        @Override
        public String words() {
            return "devices";
        }
    }

    /** The sources of fixes: how many each of them stated, and from when to when. */
    record Sources(Owner owner) implements Question {
        @Override
        public Scope scope() {
            return Scope.fixes(Period.ALWAYS);
        }

        @Override
        public String words() {
            return "sources";
        }
    }

    /**
     * Measurements of one kind, by source.
     *
     * @param step over how long they are summed up
     * @param zone time zone of the days and hours, such as {@code Europe/Berlin}
     */
    record Series(Owner owner, ObservationKind kind, Period period, Step step, String zone) implements Question {
        /** Over how long measurements are summed up. */
        public enum Step {
            /** Not at all: every measurement. */
            NONE,
            MINUTE,
            QUARTER,
            HOUR,
            DAY
        }

        @Override
        public Scope scope() {
            return Scope.of(period, Set.of(kind));
        }

        @Override
        public String words() {
            return kind.code() + " by " + step.name().toLowerCase(Locale.ROOT) + ", " + period.words();
        }
    }
}
