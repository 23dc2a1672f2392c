package datapunk.lake.store.query.ways;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.tile.TileBody;
import datapunk.lake.store.ways.Detail;
import datapunk.lake.store.ways.PlaceId;
import datapunk.lake.store.ways.TraceCells;
import datapunk.lake.store.ways.Traffic;
import datapunk.lake.store.ways.WayRows;
import datapunk.lake.timeline.life.Localities;
import datapunk.lake.timeline.life.TownName;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.IntSupplier;

/** Answers a tile with the ways of a life. */
public final class WaysAnswer {
    /** A map enlarges the tiles of this zoom. */
    private static final int MAX_ZOOM = 14;
    /** Closer maps do not show planes, because those only fly over them. */
    private static final int LAST_WITH_PLANES = 10;
    /** A tile of a long life needs some 50 MB for half a second, so only two are drawn at once. */
    private static final Semaphore TURNS = new Semaphore(2);

    /** A rough share of that memory. It counts only up to a limit, because further journeys share their streets. */
    private static final int BYTES_PER_JOURNEY = 4_000;

    private static final CellCache CELLS = new CellCache();

    private WaysAnswer() {}

    /** The tile that was asked for. */
    public static Answer of(LakeSnapshot snapshot, Question.Ways question) {
        TileBody.check(question.z(), question.x(), question.y(), MAX_ZOOM);
        List<Row> stored = question.period().always() && question.place().isEmpty()
                ? snapshot.rows("way_tile", question.z(), question.x(), question.y())
                : List.of();
        return stored.isEmpty()
                ? draw(snapshot, question).answer()
                : new Answer(
                        Body.wrap(LakeSnapshot.bytes(stored.getFirst(), 0)),
                        TileBody.MEDIA_TYPE,
                        stored.getFirst().getBoolean(1),
                        snapshot.generation());
    }

    /** A tile, and the number of stays and moves on and around it. */
    public record DrawnTile(Answer answer, int journeys) {}

    /** Draws a tile, even if it is stored. */
    public static DrawnTile draw(LakeSnapshot snapshot, Question.Ways question) {
        var journeys = new Journeys();
        TURNS.acquireUninterruptibly();
        try {
            NetCache.Loan streets = borrow(snapshot, question, Traffic.STREET, journeys);
            NetCache.Loan rails = borrow(snapshot, question, Traffic.RAIL, journeys);
            byte[] tile = tile(
                    snapshot,
                    question,
                    journeys,
                    traffic -> (traffic == Traffic.STREET ? streets : rails).findOrBuildNet());
            streets.giveBack();
            rails.giveBack();
            return new DrawnTile(TileBody.answer(tile, snapshot.generation()), journeys.size());
        } finally {
            TURNS.release();
        }
    }

    /** Drops what this process has kept of earlier tiles, for all accounts. */
    public static void dropKeptNets() {
        WaysTile.NETS.clear();
        CELLS.clear();
    }

    private static NetCache.Loan borrow(LakeSnapshot snapshot, Question.Ways question, Traffic traffic, Journeys into) {
        Sheet sheet = Sheet.of(traffic, question.z(), question.x(), question.y());
        List<CellCache.Cell> cells = CellCache.list(snapshot, traffic, sheet.detail(), cells(sheet));
        NetCache.Loan loan = WaysTile.NETS.borrow(
                new NetCache.Key(snapshot.owner(), sheet, traffic, cells), () -> CELLS.read(snapshot, cells));
        loan.briefs().forEach(pack -> into.add(traffic, pack));
        return loan;
    }

    private static byte[] tile(
            LakeSnapshot snapshot, Question.Ways question, Journeys journeys, Function<Traffic, Net> netOf) {
        int z = question.z();
        int x = question.x();
        int y = question.y();
        var selection = new Selection(question.period(), question.place().map(PlaceId::cell));
        if (journeys.size() == 0 && z > LAST_WITH_PLANES) {
            return new byte[0];
        }
        long count = journeys.size();
        snapshot.memory()
                .add(Math.min(count * BYTES_PER_JOURNEY, snapshot.memory().remaining() / 3));
        journeys.sort();
        var hues = new Hues(towns(snapshot));
        var tile = new WaysTile(z, x, y, hues);
        tile.draw(journeys, selection, netOf);
        if (z <= LAST_WITH_PLANES) {
            tile.draw(flights(snapshot, hues, selection));
        }
        return tile.bytes();
    }

    /** The cells with traces that may touch a sheet. */
    private static List<Integer> cells(Sheet sheet) {
        int shift = sheet.detail().level() - sheet.level();
        return TraceCells.around(
                sheet.detail(),
                sheet.left() << shift,
                sheet.top() << shift,
                sheet.left() + sheet.width() << shift,
                sheet.top() + sheet.width() << shift);
    }

    private static Flights flights(LakeSnapshot snapshot, Hues hues, Selection selection) {
        var journeys = new Journeys();
        snapshot.rows("ways", Traffic.AIR.code(), Detail.FINEST.zoom(), LakeSnapshot.ints(List.of(TraceCells.WORLD)))
                .forEach(row -> journeys.add(Traffic.AIR, LakeSnapshot.bytes(row, 0)));
        journeys.sort();
        var flights = new Flights(hues);
        journeys.each(Traffic.AIR, trace -> flights.add(trace, selection.has(trace)));
        return flights;
    }

    private static List<Hues.Town> towns(LakeSnapshot snapshot) {
        var localities = new Localities(Gazetteer.load());
        Map<TownName, Integer> hues = new HashMap<>();
        for (Row row : snapshot.rows("town_hues")) {
            hues.put(new TownName(row.getString(0), row.getString(1)), row.getInteger(2));
        }
        List<Hues.Town> towns = new ArrayList<>();
        for (Row row : snapshot.rows(WayRows.class, "place_minutes")) {
            int lon = row.getInteger(0);
            int lat = row.getInteger(1);
            IntSupplier hue = () -> hues.getOrDefault(TownName.of(localities.at(lon, lat)), 0);
            towns.add(new Hues.Town(lon / 1e7, lat / 1e7, row.getInteger(2), hue));
        }
        return towns;
    }
}
