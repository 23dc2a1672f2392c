package datapunk.lake.store.timeline;

import datapunk.lake.bus.store.place.PlaceNameApi;
import datapunk.lake.bus.store.place.PlaceNameApi.PlaceStreet;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.ways.PlaceId;
import datapunk.lake.timeline.life.Position;
import datapunk.lake.timeline.track.Metres;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/** The streets of an account's places. They are columns of the place, so they are deleted with it. */
public final class PlaceStreets {
    /** A centre that moves up to this many metres keeps its street until it has been looked up again. */
    private static final int MAX_SHIFT = 30;

    private static final int MAX_SHIFT_E7 = (int) (MAX_SHIFT / Metres.PER_E7);

    private final NavigableMap<Position, Lookup> stored =
            new TreeMap<>(Comparator.comparingInt(Position::lat).thenComparingInt(Position::lon));

    /** The columns {@code street} and {@code street_maps}. */
    record Lookup(String street, String maps) {}

    PlaceStreets(Connection connection, int shard) throws SQLException {
        new Statements(connection, PlaceStreets.class)
                .query("streets", shard)
                .forEach(row -> stored.put(
                        new Position(row.getInt(1), row.getInt(2)), new Lookup(row.getString(3), row.getString(4))));
    }

    /** Returns what is known of the place that has this centre now. A place that keeps its ID needs no new lookup. */
    Lookup find(Position centre) {
        double cos = Math.cos(Math.toRadians(centre.lat() / 1e7));
        ToDoubleFunction<Position> distance =
                old -> Metres.between(centre.lon(), centre.lat(), old.lon(), old.lat(), cos);
        long cell = PlaceId.cell(centre.lon(), centre.lat());
        var band = stored.subMap(
                new Position(0, centre.lat() - MAX_SHIFT_E7), new Position(0, centre.lat() + MAX_SHIFT_E7));
        return band.entrySet().stream()
                .min(Map.Entry.comparingByKey(Comparator.comparingDouble(distance)))
                .filter(old -> distance.applyAsDouble(old.getKey()) <= MAX_SHIFT)
                .map(old -> PlaceId.cell(old.getKey().lon(), old.getKey().lat()) == cell
                        ? old.getValue()
                        : new Lookup(old.getValue().street(), ""))
                .orElse(new Lookup("", ""));
    }

    /** Stores the results of a lookup, and labels the places again if a street has changed. */
    public static void store(Connection connection, PlaceNameApi.StoreStreets request, ChangeBuilder shown)
            throws SQLException {
        int shard = request.owner().shard();
        Locks.consumer(connection, shard, StoredLife.ROWS);
        List<PlaceStreet> places = request.places();
        int[] lons = places.stream().mapToInt(PlaceStreet::lon).toArray();
        int[] lats = places.stream().mapToInt(PlaceStreet::lat).toArray();
        String[] streets = places.stream().map(PlaceStreet::street).toArray(String[]::new);
        var statements = new Statements(connection, PlaceStreets.class);
        if (statements.returnsRow("streets_update", lons, lats, streets, shard, request.maps())) {
            new StoredLife(connection, shard, shown).updatePlaces(new CorrectionRows(connection, shard).all());
            shown.derived(TimelineRows.SHOWN_LIKE, 0, 0);
        }
    }
}
