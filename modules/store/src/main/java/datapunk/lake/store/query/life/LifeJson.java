package datapunk.lake.store.query.life;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.model.Locality;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.query.scan.LifeScan;
import datapunk.lake.store.ways.PlaceId;
import datapunk.lake.timeline.life.Position;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Writes stays and moves as they are found by {@link LifeScan}. */
final class LifeJson {
    private static final String SOURCES = "array(select distinct f.feed from device_day d"
            + " join stream f on f.shard_key = d.shard_key and f.id = d.stream"
            + " where d.own and d.shard_key = s.shard_key"
            + " and d.day between floor(extract(epoch from s.t_start) / 86400)::int"
            + " and floor(extract(epoch from s.t_end) / 86400)::int order by f.feed), ";

    private static final String RECORDED_BY = ", " + Sql.of(LifeJson.class, "recorded_by");

    /** Columns of a stay that {@link #stay} writes. */
    static final String STAY_COLUMNS = SOURCES + "s.lon, s.lat, s.fixes, s.corrected, (select p.name from place p"
            + " where p.shard_key = s.shard_key and p.lon = s.lon and p.lat = s.lat),"
            + " array(select distinct f.feed from unnest(s.stated) u(id)"
            + " join stated d on d.shard_key = s.shard_key and d.id = u.id"
            + " and d.t_start > s.t_start - interval '2 days' and d.t_start < s.t_end"
            + " join stream f on f.shard_key = d.shard_key and f.id = d.stream order by f.feed)"
            + RECORDED_BY;
    /** Columns of a move that {@link #move} writes. */
    static final String MOVE_COLUMNS = SOURCES + "s.mode, s.metres, s.fixes, s.corrected, s.path, s.seconds"
            + RECORDED_BY + ", " + Sql.of(LifeJson.class, "move_ends") + ", s.detail";

    private static final int FEEDS = LifeScan.OWN;
    private static final int LON = LifeScan.OWN + 1;
    private static final int LAT = LifeScan.OWN + 2;
    private static final int STAY_FIXES = LifeScan.OWN + 3;
    private static final int STAY_CORRECTED = LifeScan.OWN + 4;
    private static final int NAME = LifeScan.OWN + 5;
    private static final int STATED_BY = LifeScan.OWN + 6;
    private static final int STAY_RECORDER = LifeScan.OWN + 7;
    private static final int MODE = LifeScan.OWN + 1;
    private static final int METRES = LifeScan.OWN + 2;
    private static final int MOVE_FIXES = LifeScan.OWN + 3;
    private static final int MOVE_CORRECTED = LifeScan.OWN + 4;
    private static final int PATH = LifeScan.OWN + 5;
    private static final int SECONDS = LifeScan.OWN + 6;
    private static final int MOVE_RECORDER = LifeScan.OWN + 7;
    private static final int FROM_NAME = LifeScan.OWN + 8;
    private static final int TO_NAME = LifeScan.OWN + 9;
    private static final int DETAIL = LifeScan.OWN + 10;

    private LifeJson() {}

    static void stay(JsonGenerator out, Row row, Towns towns) throws IOException {
        times(out, row);
        int lon = row.getInteger(LON);
        int lat = row.getInteger(LAT);
        position(out, lon, lat);
        place(out, lon, lat, row.getString(NAME));
        towns.write(out, lon, lat);
        out.writeStringField("zone", towns.localities().at(lon, lat).timeZone());
        why(
                out,
                row,
                row.getBoolean(STAY_CORRECTED),
                row.getInteger(STAY_FIXES),
                row.getArrayOfStrings(STAY_RECORDER),
                List.of(row.getArrayOfStrings(STATED_BY)));
    }

    static void move(JsonGenerator out, Row row, Towns towns) throws IOException {
        times(out, row);
        out.writeStringField("mode", row.getString(MODE));
        out.writeNumberField("distance_m", row.getInteger(METRES));
        out.writeArrayFieldStart("path");
        Integer[] path = row.getArrayOfIntegers(PATH);
        for (int i = 0; i + 1 < path.length; i += 2) {
            out.writeStartArray();
            out.writeNumber(path[i] / 1e7);
            out.writeNumber(path[i + 1] / 1e7);
            out.writeEndArray();
        }
        out.writeEndArray();
        out.writeArrayFieldStart("seconds");
        for (int seconds : row.getArrayOfIntegers(SECONDS)) {
            out.writeNumber(seconds);
        }
        out.writeEndArray();
        why(
                out,
                row,
                row.getBoolean(MOVE_CORRECTED),
                row.getInteger(MOVE_FIXES),
                row.getArrayOfStrings(MOVE_RECORDER),
                List.of());
        ends(out, row, path, towns);
        String detail = row.getString(DETAIL);
        if (!detail.isEmpty()) {
            out.writeStringField("mode_detail", detail);
        }
    }

    /** Writes the duration of a move, where it began and ended, and the time zone in which it began. */
    private static void ends(JsonGenerator out, Row row, Integer[] path, Towns towns) throws IOException {
        out.writeNumberField("duration_s", (millis(row, LifeScan.END) - millis(row, LifeScan.START)) / 1000);
        if (path.length >= 2) {
            end(out, "from", row.getString(FROM_NAME), path[0], path[1], towns);
            end(out, "to", row.getString(TO_NAME), path[path.length - 2], path[path.length - 1], towns);
            Optional<ZoneId> zone = towns.localities().zoneOnLand(new Position(path[0], path[1]));
            if (zone.isPresent()) {
                out.writeStringField("start_zone", zone.get().getId());
            }
        }
    }

    private static void end(JsonGenerator out, String field, @Nullable String place, int lon, int lat, Towns towns)
            throws IOException {
        out.writeObjectFieldStart(field);
        String name = place == null ? towns.localities().area(lon, lat) : place;
        out.writeStringField("name", name.isEmpty() ? "At sea" : name);
        position(out, lon, lat);
        out.writeStringField("town", towns.localities().at(lon, lat).town());
        out.writeEndObject();
    }

    /** The first of these elements, which are in order, that ends after a moment; their number if none does. */
    static <T> int firstAfter(List<T> ordered, ToLongFunction<T> end, long moment) {
        int low = 0;
        int high = ordered.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (end.applyAsLong(ordered.get(middle)) > moment) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    static long millis(Row row, int column) {
        return row.getOffsetDateTime(column).toInstant().toEpochMilli();
    }

    static void position(JsonGenerator out, int lon, int lat) throws IOException {
        out.writeNumberField("lon", lon / 1e7);
        out.writeNumberField("lat", lat / 1e7);
    }

    static void place(JsonGenerator out, int lon, int lat, String name) throws IOException {
        out.writeObjectFieldStart("place");
        out.writeStringField("id", PlaceId.of(lon, lat));
        out.writeStringField("name", name);
        out.writeEndObject();
    }

    static void locality(JsonGenerator out, Locality locality) throws IOException {
        out.writeStringField("town", locality.town());
        out.writeStringField("country", locality.country());
        out.writeStringField("country_code", locality.countryCode());
    }

    static String text(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }

    private static void times(JsonGenerator out, Row row) throws IOException {
        out.writeStringField(
                "start", row.getOffsetDateTime(LifeScan.START).toInstant().toString());
        out.writeStringField(
                "end", row.getOffsetDateTime(LifeScan.END).toInstant().toString());
    }

    /** Says from what something is known. @param recorder source and device, if there are any fixes */
    private static void why(
            JsonGenerator out,
            Row row,
            boolean corrected,
            int fixes,
            String @Nullable [] recorder,
            List<String> statedBy)
            throws IOException {
        List<String> sources = new ArrayList<>();
        if (fixes > 0) {
            sources.addAll(Arrays.asList(row.getArrayOfStrings(FEEDS)));
        }
        if (fixes > 0 && recorder != null && !sources.contains(recorder[0])) {
            sources.clear();
            sources.add(recorder[0]);
        }
        statedBy.stream().filter(s -> !sources.contains(s)).forEach(sources::add);
        List<String> reasons = new ArrayList<>();
        if (corrected) {
            reasons.add("corrected by you");
        }
        if (fixes > 0 || reasons.isEmpty() && statedBy.isEmpty()) {
            reasons.add("derived from " + fixes + (fixes == 1 ? " point" : " points"));
        }
        if (!statedBy.isEmpty()) {
            reasons.add("reported by " + SourceNames.of(statedBy));
        }
        out.writeNumberField("points", fixes);
        out.writeStringField("why", String.join(", ", reasons));
        out.writeFieldName("sources");
        out.writeArray(sources.toArray(String[]::new), 0, sources.size());
        if (fixes > 0 && recorder != null) {
            out.writeObjectFieldStart("recorded_by");
            out.writeStringField("source", recorder[0]);
            out.writeStringField("device", recorder[1]);
            out.writeEndObject();
        }
    }
}
