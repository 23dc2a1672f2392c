package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.ItemScan.Wanted;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The places in map files that have a time. They are entries of their day, and no evidence of where the user was. */
final class Placemarks {
    /** The times of other places, such as the turns of a planned course, are not those of an event. */
    private static final Set<String> FEEDS = Set.of("kml", "gpx", "geojson", "csv");

    /** A date is stored as midnight in the zone of its import, which may be this far ahead of UTC. */
    private static final long MAX_OFFSET = 13 * 3_600_000L;

    private Placemarks() {}

    /**
     * Those that begin in a period. One that lasts for years would otherwise be listed on every day.
     *
     * @param stored the period in which their stored times are
     */
    static List<Told> find(
            LakeSnapshot snapshot, Period period, Period stored, Whereabouts whereabouts, EntryMemory budget) {
        List<Told> found = new ArrayList<>();
        ItemScan.read(snapshot, Wanted.brief(stored, List.of(ObservationKind.PLACE.code())))
                .forEachRemaining(row -> {
                    if (FEEDS.contains(row.getString(ItemScan.FEED)) && row.getOffsetDateTime(ItemScan.START) != null) {
                        Told place = read(row, whereabouts);
                        if (period.contains(place.entry().start())) {
                            budget.add(place.length());
                            found.add(place);
                        }
                    }
                });
        return found;
    }

    private static Told read(Row row, Whereabouts whereabouts) {
        Told place = Told.of(row);
        var attributes = new JsonObject(Objects.requireNonNullElse(row.getString(ItemScan.ATTRIBUTES), "{}"));
        if (place.entry().title().isEmpty() && attributes.getValue("name") instanceof String name) {
            place = place.named(place.entry().id(), Details.brief(name));
        }
        // A row of a table that has a time of day is a point.
        boolean isDate = place.entry().source().equals("csv")
                || (attributes.getValue("when", attributes.getValue("begin")) instanceof String time
                        && !time.contains(":"));
        if (!isDate) {
            return place;
        }
        long midnight = whereabouts.instant(Math.floorDiv(place.entry().start() + MAX_OFFSET, Fix.DAY) * Fix.DAY);
        return place.at(midnight, midnight, true);
    }
}
