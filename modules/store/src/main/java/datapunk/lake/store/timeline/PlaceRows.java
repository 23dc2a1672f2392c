package datapunk.lake.store.timeline;

import datapunk.lake.bus.store.TimelineScope;
import datapunk.lake.model.Fix;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.ways.StoredTiles;
import datapunk.lake.store.ways.WayRows;
import datapunk.lake.timeline.life.Life;
import datapunk.lake.timeline.life.Position;
import datapunk.lake.timeline.life.VisitedPlace;
import datapunk.lake.timeline.life.VisitedPlace.StatedName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Keeps the places of a person: how often they were there, and what they are called. */
final class PlaceRows {
    private final Connection connection;
    private final int shard;
    private final ChangeBuilder shown;

    /** @param shown takes a day of each place that is called or described otherwise now */
    PlaceRows(Connection connection, int shard, ChangeBuilder shown) {
        this.connection = connection;
        this.shard = shard;
        this.shown = shown;
    }

    /** Brings all places up to date and writes only those that changed. @param names by id of the item that states it */
    void update(Life life, Map<UUID, StatedName> names, List<Correction> corrections) throws SQLException {
        var streets = new PlaceStreets(connection, shard);
        Set<VisitedPlace> now = new HashSet<>(VisitedPlace.named(
                VisitedPlace.of(life, names, at -> streets.find(at).street()), corrections));
        Set<VisitedPlace> gone = new HashSet<>(read());
        Set<VisitedPlace> known = Set.copyOf(gone);
        gone.removeAll(now);
        now.removeAll(known);
        List<List<Integer>> weights = readWeights();
        delete(gone);
        var copy = new CopyWriter(
                connection,
                "copy place(shard_key,lon,lat,visits,minutes,t_first,t_last,name,named,address,category,street,street_maps)"
                        + " from stdin (format binary)");
        for (VisitedPlace p : now) {
            int day = (int) Math.floorDiv(p.last(), Fix.DAY);
            shown.derived(TimelineRows.SHOWN_LIKE, day, day);
            copy.row(13)
                    .int4(shard)
                    .int4(p.lon())
                    .int4(p.lat())
                    .int4(p.visits())
                    .int4(p.minutes());
            copy.instant(p.first()).instant(p.last()).text(p.name());
            copy.bool(p.isNamed()).text(p.address()).text(p.category());
            PlaceStreets.Lookup lookup = streets.find(new Position(p.lon(), p.lat()));
            copy.text(lookup.street()).text(lookup.maps());
        }
        copy.end();
        if (!weights.equals(readWeights())) {
            shown.part(TimelineScope.Part.ROUTES);
            new StoredTiles(connection, shard).redrawLater();
        }
        if (isAnyRenamed(gone, now)) {
            shown.part(TimelineScope.Part.NAMES);
        }
    }

    private static boolean isAnyRenamed(Set<VisitedPlace> before, Set<VisitedPlace> after) {
        Map<Position, String> names = new HashMap<>();
        before.forEach(p -> names.put(new Position(p.lon(), p.lat()), p.name()));
        return after.stream()
                .anyMatch(p -> !names.getOrDefault(new Position(p.lon(), p.lat()), p.name())
                        .equals(p.name()));
    }

    /** The places as the route map reads them to choose its hues. */
    private List<List<Integer>> readWeights() throws SQLException {
        List<List<Integer>> weights = new ArrayList<>();
        CopyReader.read(
                connection,
                Sql.of(WayRows.class, "place_minutes").replace("$1", Integer.toString(shard)),
                row -> weights.add(List.of(row.int4(), row.int4(), row.int4())));
        return weights;
    }

    private List<VisitedPlace> read() throws SQLException {
        List<VisitedPlace> places = new ArrayList<>();
        CopyReader.read(
                connection,
                "select lon,lat,visits,minutes,t_first,t_last,name,named,address,category from place where shard_key = "
                        + shard,
                row -> places.add(new VisitedPlace(
                        row.int4(),
                        row.int4(),
                        row.int4(),
                        row.int4(),
                        row.instant(),
                        row.instant(),
                        row.text(),
                        row.bool(),
                        row.text(),
                        row.text())));
        return places;
    }

    private void delete(Set<VisitedPlace> places) throws SQLException {
        Statements.inline(connection)
                .update(
                        "delete from place p using unnest(?::int[], ?::int[]) g(lon, lat)"
                                + " where p.shard_key = ? and p.lon = g.lon and p.lat = g.lat",
                        connection.createArrayOf(
                                "int", places.stream().map(VisitedPlace::lon).toArray()),
                        connection.createArrayOf(
                                "int", places.stream().map(VisitedPlace::lat).toArray()),
                        shard);
    }
}
