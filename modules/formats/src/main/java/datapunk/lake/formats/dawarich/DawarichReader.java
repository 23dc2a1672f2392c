package datapunk.lake.formats.dawarich;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonRecords;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.model.ElementNames;
import datapunk.lake.model.Feed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads Dawarich's account archive: one {@code data.json}, or a manifest and a JSON Lines file for each table and month. */
public final class DawarichReader implements FormatReader {
    static final Feed FEED = Feed.measured("dawarich");
    private static final String ONLY_CONFIRMED =
            "Only confirmed visits are imported. The lake finds other stays in the points itself.";
    private static final String COUNTS = "counts";
    private static final Set<String> TOP_LEVEL = Set.of(COUNTS, "points", "visits", "places", "areas", "trips");
    /** The number of places is that of the visits with a place, and not that of the exported ones. */
    private static final List<String> COMPARED = List.of("points", "visits", "areas", "trips");
    /** Both repeat the positions of other times, which deleting a period could not remove. */
    private static final Set<String> DROPPED = Set.of("raw_data", "path");

    @Override
    public String format() {
        return "dawarich";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Dawarich account archive",
                "Dawarich, “Export my data” in the account settings; checked with Dawarich's own exporter on generated data, but with no archive of a real account",
                "points with speed, battery and device; confirmed visits with their names; places, areas and trips",
                "suggested and declined visits; the raw message and address of each point; the paths of trips; tracks, statistics, settings and the copies of earlier imports and exports");
    }

    @Override
    public int certainty(ContentHead head) {
        if (!head.startsWith('{')) {
            return 0;
        }
        JsonOutline outline = JsonOutline.of(head);
        return hasCounts(head, outline) || findTable(outline).isPresent() ? 95 : 0;
    }

    private static boolean hasCounts(ContentHead head, JsonOutline outline) {
        return outline.hasAny(COUNTS)
                && (outline.hasAny("dawarich_version")
                        || (outline.hasAny("settings")
                                && outline.hasAny("areas")
                                && head.text().contains("\"points\"")));
    }

    /** The head may end within the raw message of a point or the path of a trip. */
    private static Optional<String> findTable(JsonOutline outline) {
        if (outline.hasAny("lonlat", "in_regions") && outline.hasAny("timestamp")) {
            return Optional.of("points");
        }
        if (outline.hasAny("place_reference") && outline.hasAny("started_at")) {
            return Optional.of("visits");
        }
        if (outline.hasAny("started_at")
                && (outline.hasAny("visited_countries")
                        || outline.names().containsAll(List.of("name", "ended_at", "distance", "path")))) {
            return Optional.of("trips");
        }
        if (!outline.hasAny("created_at")
                || !outline.names().containsAll(List.of("name", "longitude", "latitude", "updated_at"))) {
            return Optional.empty();
        }
        if (outline.hasAny("geodata", "lonlat")) {
            return Optional.of("places");
        }
        return outline.hasAny("radius") && !outline.hasAny("id") ? Optional.of("areas") : Optional.empty();
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        byte[] start = content.bytes().readNBytes(ContentHead.LENGTH);
        var whole = new SequenceInputStream(new ByteArrayInputStream(start), content.bytes());
        var bytes = new TripPathFilter(whole);
        var rows = new DawarichRows(sink);
        Optional<String> table = findTable(JsonOutline.of(new ContentHead(start)));
        if (table.isPresent()) {
            JsonRecords.read(
                    table.get().equals("trips") ? bytes : whole,
                    DROPPED,
                    sink,
                    row -> rows.write(table.get(), bytes.restoreOffset(row)));
            if (content.isAlone() && table.get().equals("visits")) {
                sink.assumed(ONLY_CONFIRMED);
            }
            return;
        }
        new JsonElementReader(bytes, TOP_LEVEL, DROPPED).forEach(sink, element -> {
            if (element.name().equals(COUNTS) && element.rejectReason().isEmpty()) {
                declareCounts(element.tree(), sink);
            } else {
                rows.write(element.name(), bytes.restoreOffset(element));
            }
        });
    }

    private static void declareCounts(JsonTree counts, Sink sink) {
        sink.count("manifests");
        if (counts.get("visits").wholeNumber().orElse(0) > 0) {
            sink.assumed(ONLY_CONFIRMED);
        }
        for (String table : COMPARED) {
            counts.get(table).wholeNumber().ifPresent(count -> sink.count(ElementNames.DECLARED + table, count));
        }
    }
}
