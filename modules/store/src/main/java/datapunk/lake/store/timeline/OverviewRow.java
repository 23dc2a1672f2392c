package datapunk.lake.store.timeline;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.store.TimelineScope;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.ways.PlaceId;
import datapunk.lake.store.ways.StoredTiles;
import datapunk.lake.timeline.life.BestDay;
import datapunk.lake.timeline.life.Countries;
import datapunk.lake.timeline.life.Home;
import datapunk.lake.timeline.life.Life;
import datapunk.lake.timeline.life.Overview;
import datapunk.lake.timeline.life.TownHues;
import datapunk.lake.timeline.life.TownName;
import datapunk.lake.timeline.life.Trip;
import datapunk.lake.timeline.life.Year;
import datapunk.lake.timeline.move.TravelMode;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Keeps the whole life at one look, and the hue of each town. */
final class OverviewRow {
    private static final JsonFactory JSON = new JsonFactory();

    private final Connection connection;
    private final int shard;
    private final ChangeBuilder shown;

    OverviewRow(Connection connection, int shard, ChangeBuilder shown) {
        this.connection = connection;
        this.shard = shard;
        this.shown = shown;
    }

    /** Brings it up to date. Towns of which nothing is known any more are forgotten, so that an undo leaves no trace. */
    void update(Life life) throws SQLException {
        Overview overview = Overview.of(life);
        Map<TownName, Integer> known = hues();
        Map<TownName, Integer> kept = new HashMap<>(known);
        List<TownHues.Visited> visited = overview.visited(life);
        kept.keySet().retainAll(visited.stream().map(TownHues.Visited::name).toList());
        Map<TownName, Integer> hues = TownHues.give(visited, kept);
        if (!hues.equals(known)) {
            keep(hues);
            new StoredTiles(connection, shard).redrawLater();
            TimelineScope.Part.ALL.forEach(shown::part);
        }
        int changed = new Statements(connection, OverviewRow.class)
                .update("overview", Countries.of(life).size(), json(overview, life, hues), shard);
        if (changed > 0 && !shown.hasChanges()) {
            shown.derived(TimelineRows.SHOWN_LIKE, 0, 0);
        }
    }

    private Map<TownName, Integer> hues() throws SQLException {
        Map<TownName, Integer> hues = new HashMap<>();
        try (var s = connection.createStatement();
                var rows = s.executeQuery("select country, town, hue from town_hue where shard_key = " + shard)) {
            while (rows.next()) {
                hues.put(new TownName(rows.getString(1), rows.getString(2)), rows.getInt(3));
            }
        }
        return hues;
    }

    private void keep(Map<TownName, Integer> hues) throws SQLException {
        try (var s = connection.createStatement()) {
            s.execute("delete from town_hue where shard_key = " + shard);
        }
        try (var s = Statements.inline(connection).prepare("insert into town_hue values (?, ?, ?, ?)")) {
            for (var town : hues.entrySet()) {
                Statements.bind(s, shard, town.getKey().country(), town.getKey().town(), town.getValue());
                s.addBatch();
            }
            s.executeBatch();
        }
    }

    private static String json(Overview overview, Life life, Map<TownName, Integer> hues) {
        var text = new StringWriter();
        try (JsonGenerator out = JSON.createGenerator(text)) {
            out.writeStartObject();
            out.writeStringField("first", overview.first().toString());
            out.writeNumberField("days", overview.nights().length);
            List<Overview.Town> towns = listTowns(overview, life);
            towns(out, towns, hues);
            nights(out, overview.nights());
            runs(out, "last_seen", overview.lastSeen());
            runs(out, "transit", overview.transit());
            out.writeArrayFieldStart("km");
            for (long metres : overview.metres()) {
                out.writeNumber(BigDecimal.valueOf(Math.round(metres / 100.0), 1)
                        .stripTrailingZeros()
                        .toPlainString());
            }
            out.writeEndArray();
            Map<TownName, Integer> numbers = new HashMap<>();
            towns.forEach(town -> numbers.put(town.name(), numbers.size()));
            homes(out, life, numbers);
            writeCandidates(out, overview, life);
            trips(out, life, numbers);
            countries(out, overview);
            years(out, life);
            bounds(out, life);
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** The user may have set a home in a town without a recorded night. */
    private static List<Overview.Town> listTowns(Overview overview, Life life) {
        Map<TownName, Overview.Town> towns = new LinkedHashMap<>();
        overview.towns().forEach(town -> towns.put(town.name(), town));
        life.homes().stream()
                .filter(home -> home.role() == Home.Role.HOME)
                .map(home -> new Overview.Town(life.localities().at(home.lon(), home.lat()), home.lon(), home.lat()))
                .forEach(town -> towns.putIfAbsent(town.name(), town));
        return List.copyOf(towns.values());
    }

    /** Writes the places that get a privacy zone. Their order decides which of two neighbours is its centre. */
    private static void writeCandidates(JsonGenerator out, Overview overview, Life life) throws IOException {
        List<TownName> towns =
                overview.towns().stream().map(Overview.Town::name).toList();
        out.writeArrayFieldStart("homeCandidates");
        for (Home home : life.candidates()) {
            if (home.role() == Home.Role.HOME
                    && towns.contains(TownName.of(life.localities().at(home.lon(), home.lat())))) {
                out.writeStartObject();
                out.writeStringField("place", PlaceId.of(home.lon(), home.lat()));
                out.writeEndObject();
            }
        }
        out.writeEndArray();
    }

    private static void towns(JsonGenerator out, List<Overview.Town> towns, Map<TownName, Integer> hues)
            throws IOException {
        out.writeArrayFieldStart("towns");
        for (Overview.Town town : towns) {
            out.writeStartObject();
            out.writeStringField("name", town.name().town());
            out.writeStringField("country", town.name().country());
            out.writeNumberField("hue", hues.getOrDefault(town.name(), 0));
            out.writeNumberField("lon", town.lon() / 1e7);
            out.writeNumberField("lat", town.lat() / 1e7);
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private static void nights(JsonGenerator out, int[] nights) throws IOException {
        out.writeArrayFieldStart("nights");
        int next;
        for (int day = 0; day < nights.length; day = next) {
            next = day + 1;
            while (next < nights.length && nights[next] == nights[day]) {
                next++;
            }
            pair(out, nights[day], next - day);
        }
        out.writeEndArray();
    }

    private static void pair(JsonGenerator out, int a, int b) throws IOException {
        out.writeArray(new int[] {a, b}, 0, 2);
    }

    private static void homes(JsonGenerator out, Life life, Map<TownName, Integer> numbers) throws IOException {
        out.writeArrayFieldStart("homes");
        for (Home home : life.homes()) {
            Integer town = numbers.get(TownName.of(life.localities().at(home.lon(), home.lat())));
            if (home.role() == Home.Role.HOME && town != null) {
                out.writeStartObject();
                out.writeStringField("from", home.from().toString());
                out.writeStringField("to", home.to().toString());
                out.writeNumberField("town", town);
                out.writeNumberField("lon", home.lon() / 1e7);
                out.writeNumberField("lat", home.lat() / 1e7);
                out.writeStringField("place", PlaceId.of(home.lon(), home.lat()));
                out.writeEndObject();
            }
        }
        out.writeEndArray();
    }

    private static void trips(JsonGenerator out, Life life, Map<TownName, Integer> numbers) throws IOException {
        out.writeArrayFieldStart("trips");
        for (Trip trip : life.trips()) {
            out.writeStartObject();
            out.writeStringField("from", life.dateOf(trip.start()).toString());
            out.writeStringField("to", life.dateOf(trip.end()).toString());
            out.writeNumberField("nights", trip.nights());
            if (!trip.name().isEmpty()) {
                out.writeStringField("name", trip.name());
            }
            out.writeArrayFieldStart("stops");
            for (Trip.Stop stop : trip.stops()) {
                pair(out, numbers.getOrDefault(TownName.of(stop.locality()), Overview.UNKNOWN), stop.nights());
            }
            out.writeEndArray();
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private static void countries(JsonGenerator out, Overview overview) throws IOException {
        out.writeArrayFieldStart("countries");
        for (Map.Entry<String, BitSet> country : overview.countries().entrySet()) {
            out.writeStartObject();
            out.writeStringField("code", country.getKey());
            runs(out, "days", country.getValue());
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    /** Writes days as pairs of the first one and the number that follow each other. */
    private static void runs(JsonGenerator out, String name, BitSet days) throws IOException {
        out.writeArrayFieldStart(name);
        for (int from = days.nextSetBit(0); from >= 0; ) {
            int end = days.nextClearBit(from);
            pair(out, from, end - from);
            from = days.nextSetBit(end);
        }
        out.writeEndArray();
    }

    /** Writes west, south, east and north of all stays and moves, if there are any. */
    private static void bounds(JsonGenerator out, Life life) throws IOException {
        var lons = new IntSummaryStatistics();
        var lats = new IntSummaryStatistics();
        life.stays().forEach(stay -> {
            lons.accept(stay.lon());
            lats.accept(stay.lat());
        });
        life.moves().forEach(move -> {
            int[] path = move.path().lonLats();
            for (int i = 0; i + 1 < path.length; i += 2) {
                lons.accept(path[i]);
                lats.accept(path[i + 1]);
            }
        });
        if (lons.getCount() > 0) {
            double[] bounds = {lons.getMin() / 1e7, lats.getMin() / 1e7, lons.getMax() / 1e7, lats.getMax() / 1e7};
            out.writeFieldName("bounds");
            out.writeArray(bounds, 0, bounds.length);
        }
    }

    private static void years(JsonGenerator out, Life life) throws IOException {
        Map<Integer, List<BestDay>> best = BestDay.of(life);
        out.writeArrayFieldStart("years");
        for (Year year : Year.of(life)) {
            out.writeStartObject();
            out.writeNumberField("year", year.year());
            out.writeNumberField("days", year.days());
            sums(out, "distance_m", year.metres());
            sums(out, "minutes", year.minutes());
            out.writeNumberField("nights_away", year.nightsAway());
            out.writeNumberField("trips", year.trips());
            out.writeFieldName("countries");
            out.writeArray(
                    year.countries().toArray(String[]::new), 0, year.countries().size());
            out.writeNumberField("towns", year.towns());
            out.writeNumberField("places", year.places());
            out.writeArrayFieldStart("best");
            for (BestDay day : best.getOrDefault(year.year(), List.of())) {
                out.writeStartObject();
                out.writeStringField("kind", day.kind().name().toLowerCase(Locale.ROOT));
                out.writeStringField("date", day.date().toString());
                out.writeStringField("town", day.town());
                out.writeNumberField("value", day.value());
                out.writeEndObject();
            }
            out.writeEndArray();
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private static void sums(JsonGenerator out, String name, Map<TravelMode, Long> sums) throws IOException {
        out.writeObjectFieldStart(name);
        for (var mode : sums.entrySet()) {
            out.writeNumberField(mode.getKey().code(), mode.getValue());
        }
        out.writeEndObject();
    }
}
