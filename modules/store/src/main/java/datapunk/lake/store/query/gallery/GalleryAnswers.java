package datapunk.lake.store.query.gallery;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.gallery.GalleryQuestions;
import datapunk.lake.bus.store.gallery.PhotoFilter;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.WallClock;
import datapunk.lake.store.query.entry.MediaFile;
import datapunk.lake.store.query.entry.PhotoFiles;
import datapunk.lake.store.query.entry.Positions;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.GalleryScan;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.life.Localities;
import datapunk.lake.timeline.life.Position;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Encodes the results of the queries about photos. */
public final class GalleryAnswers {
    /** A cluster covers an eighth of a tile's width. */
    private static final int CLUSTER_LEVELS = 3;

    private static final int MAX_CLUSTERS = 5_000;

    private GalleryAnswers() {}

    /** A page, and whether another follows. */
    public static Answer page(LakeSnapshot snapshot, GalleryQuestions.Page question) {
        List<Row> rows = new GalleryScan(snapshot, question.filter())
                .page(question.newestFirst(), question.skip(), question.limit() + 1).stream()
                        .toList();
        boolean hasMore = rows.size() > question.limit();
        return JsonAnswer.of(snapshot, out -> {
            photos(out, hasMore ? rows.subList(0, question.limit()) : rows, question.filter());
            out.writeBooleanField("more", hasMore);
        });
    }

    /** The days with photos, newest first, and the number of undated ones. */
    public static Answer days(LakeSnapshot snapshot, GalleryQuestions.Days question) {
        Map<Integer, Integer> days = new GalleryScan(snapshot, question.filter()).days();
        return JsonAnswer.of(snapshot, out -> {
            long total = 0;
            out.writeArrayFieldStart("days");
            for (var day : days.entrySet()) {
                total += day.getValue();
                if (day.getKey() != Change.TIMELESS) {
                    out.writeStartObject();
                    out.writeStringField(
                            "day", LocalDate.ofEpochDay(day.getKey()).toString());
                    out.writeNumberField("count", day.getValue());
                    out.writeEndObject();
                }
            }
            out.writeEndArray();
            out.writeNumberField("undated", days.getOrDefault(Change.TIMELESS, 0));
            out.writeNumberField("total", total);
        });
    }

    private static void writeAlbum(JsonGenerator out, Row row) throws IOException {
        out.writeStringField("id", row.getString(GalleryScan.MORE));
        out.writeStringField("title", row.getString(GalleryScan.MORE + 1));
        Long ambiguous = row.getLong(GalleryScan.MORE + 5);
        if (ambiguous != null) {
            out.writeNumberField("ambiguous", ambiguous);
        }
    }

    /** The albums, each with one of its photos. */
    public static Answer albums(LakeSnapshot snapshot, GalleryQuestions.Albums question) {
        Map<Boolean, List<Row>> isEmpty = new GalleryScan(snapshot, question.filter())
                .albums().stream().collect(Collectors.partitioningBy(row -> row.getUUID(GalleryScan.ID) == null));
        ZoneId viewer = ZoneId.of(question.filter().zone());
        return JsonAnswer.of(snapshot, out -> {
            out.writeArrayFieldStart("emptyAlbums");
            for (Row row : isEmpty.getOrDefault(true, List.of())) {
                out.writeStartObject();
                writeAlbum(out, row);
                out.writeEndObject();
            }
            out.writeEndArray();
            out.writeArrayFieldStart("albums");
            for (Row row : isEmpty.getOrDefault(false, List.of())) {
                out.writeStartObject();
                writeAlbum(out, row);
                out.writeNumberField("count", row.getLong(GalleryScan.MORE + 2));
                if (row.getInteger(GalleryScan.MORE + 3) != null) {
                    out.writeStringField(
                            "firstDay",
                            LocalDate.ofEpochDay(row.getInteger(GalleryScan.MORE + 3))
                                    .toString());
                    out.writeStringField(
                            "lastDay",
                            LocalDate.ofEpochDay(row.getInteger(GalleryScan.MORE + 4))
                                    .toString());
                }
                out.writeObjectFieldStart("cover");
                photo(out, row, viewer);
                out.writeEndObject();
                out.writeEndObject();
            }
            out.writeEndArray();
        });
    }

    /** A sample, and the number of photos that it was taken from. */
    public static Answer sample(LakeSnapshot snapshot, GalleryQuestions.Sample question) {
        List<Row> rows = new GalleryScan(snapshot, question.filter())
                .sample(question.limit()).stream().toList();
        return JsonAnswer.of(snapshot, out -> {
            photos(out, rows, question.filter());
            out.writeNumberField("total", rows.isEmpty() ? 0 : rows.getFirst().getLong(GalleryScan.MORE));
        });
    }

    /** The clusters, largest first; fault {@code too-many-clusters}. */
    public static Answer clusters(LakeSnapshot snapshot, GalleryQuestions.Clusters question) {
        List<Row> rows = new GalleryScan(snapshot, question.filter())
                .clusters(question.zoom() + CLUSTER_LEVELS, MAX_CLUSTERS + 1);
        if (rows.size() > MAX_CLUSTERS) {
            throw Fault.user(
                            "too-many-clusters",
                            "There are more than " + MAX_CLUSTERS + " clusters. Use a smaller bbox or a lower zoom.")
                    .exception();
        }
        ZoneId viewer = ZoneId.of(question.filter().zone());
        return JsonAnswer.of(snapshot, out -> {
            out.writeArrayFieldStart("clusters");
            for (Row row : rows) {
                out.writeStartObject();
                out.writeNumberField("count", row.getLong(GalleryScan.MORE));
                out.writeArrayFieldStart("bbox");
                for (int side = 1; side <= 4; side++) {
                    out.writeNumber(row.getInteger(GalleryScan.MORE + side) / 1e7);
                }
                out.writeEndArray();
                out.writeObjectFieldStart("photo");
                photo(out, row, viewer);
                out.writeEndObject();
                out.writeEndObject();
            }
            out.writeEndArray();
        });
    }

    /** One photo, with its town; fault {@code photo-unknown}. */
    public static Answer single(LakeSnapshot snapshot, GalleryQuestions.Single question) {
        var scan = new GalleryScan(snapshot, PhotoFilter.all(question.zone()));
        ItemId id = ItemId.parse(question.id()).orElseThrow();
        Row row = scan.single(id).stream()
                .findFirst()
                .or(() -> PhotoFiles.findPhoto(snapshot, id)
                        .flatMap(photo -> scan.single(photo).stream().findFirst()))
                .orElseThrow(GalleryQuestions.PHOTO_UNKNOWN::exception);
        return JsonAnswer.of(snapshot, out -> {
            photo(out, row, ZoneId.of(question.zone()));
            String[] albums = row.getArrayOfStrings(GalleryScan.MORE);
            if (albums.length > 0) {
                out.writeFieldName("albums");
                out.writeArray(albums, 0, albums.length);
            }
            if (row.getInteger(GalleryScan.LON) != null) {
                Position at = position(row);
                out.writeStringField(
                        "town",
                        new Localities(Gazetteer.load()).at(at.lon(), at.lat()).town());
            }
        });
    }

    private static void photos(JsonGenerator out, List<Row> rows, PhotoFilter filter) throws IOException {
        ZoneId viewer = ZoneId.of(filter.zone());
        out.writeArrayFieldStart("photos");
        for (Row row : rows) {
            out.writeStartObject();
            photo(out, row, viewer);
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private static void photo(JsonGenerator out, Row row, ZoneId viewer) throws IOException {
        long start = ItemId.NO_TIME;
        if (row.getInteger(GalleryScan.DAY) != Change.TIMELESS) {
            long time = row.getLong(GalleryScan.TIME);
            start = row.getBoolean(GalleryScan.FLOATING) ? WallClock.toInstant(time, viewer) : time;
            out.writeNumberField("start", start);
            out.writeStringField(
                    "day", LocalDate.ofEpochDay(row.getInteger(GalleryScan.DAY)).toString());
        }
        out.writeStringField("id", new ItemId(start, row.getUUID(GalleryScan.ID)).text());
        String zone = row.getString(GalleryScan.ZONE);
        if (zone != null) {
            out.writeStringField("zone", zone.equals("Z") ? "UTC" : zone);
        }
        out.writeStringField("title", row.getString(GalleryScan.TITLE));
        if (row.getInteger(GalleryScan.LON) != null) {
            Positions.write(out, row.getBoolean(GalleryScan.INFERRED) ? "inferredAt" : "at", position(row));
        }
        if (row.getLong(GalleryScan.PLACE) != null) {
            out.writeStringField("place", Long.toString(row.getLong(GalleryScan.PLACE), Character.MAX_RADIX));
        }
        if (row.getBoolean(GalleryScan.FAVOURITE)) {
            out.writeBooleanField("favourite", true);
        }
        if (row.getLong(GalleryScan.FILE) != null) {
            file(row).write(out);
        }
    }

    private static Position position(Row row) {
        return new Position(row.getInteger(GalleryScan.LON), row.getInteger(GalleryScan.LON + 1));
    }

    private static MediaFile file(Row row) {
        int at = GalleryScan.FILE;
        return new MediaFile(
                new ItemId(row.getLong(at), row.getUUID(at + 1)),
                row.getString(at + 2),
                row.getLong(at + 3),
                row.getInteger(at + 4),
                row.getInteger(at + 5),
                row.getLong(at + 6),
                row.getBoolean(at + 7));
    }
}
