package datapunk.lake.formats.documents;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.model.kind.PlaceRecords;
import java.util.List;
import java.util.regex.Pattern;

/** Recognises the data files of a location source by the archive around them, which their stored path does not name. */
final class LocationArchives {
    private static final Pattern ARCHIVE = Pattern.compile(
            "(?i)dawarich|polarsteps|owntracks|foursquare|^(swarm|overland)\\.|^user_data_export_\\d{8}");
    private static final Pattern DATA_FILE = Pattern.compile("(?i)\\.(jsonl?|ndjson|xml|csv)$");
    private static final List<List<String>> SIBLINGS = List.of(
            List.of("manifest.json", "areas.jsonl"),
            List.of("trip.json", "locations.json"),
            List.of("checkins.json"),
            List.of("checkins1.json"));

    private LocationArchives() {}

    /** Marks such a file as one about places. */
    static void mark(Content file, AttributesBuilder attributes) {
        if (file.archive().isEmpty() || !DATA_FILE.matcher(file.name()).find()) {
            return;
        }
        if (ARCHIVE.matcher(file.archive()).find() || isBesideExport(file)) {
            attributes.putJson(PlaceRecords.ATTRIBUTE, "true");
        }
    }

    /** These exports consist of JSON, so a table beside them is the user's own. */
    private static boolean isBesideExport(Content file) {
        return file.name().contains(".json")
                && SIBLINGS.stream().anyMatch(names -> names.stream().allMatch(file.siblings()));
    }
}
