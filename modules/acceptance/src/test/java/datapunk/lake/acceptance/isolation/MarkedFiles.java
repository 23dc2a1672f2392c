package datapunk.lake.acceptance.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** The files that {@link RemovalSweepIT} adds to a {@link Life}, with a marker in every text of their items. */
final class MarkedFiles {
    /** How every marker starts. */
    static final String STEM = "quixvex";

    /** The markers of the items that their sources move to the trash. */
    static final List<String> TRASHED = List.of(STEM + "icloud", STEM + "google", STEM + "keep");

    /** The kinds whose records can be hidden and deleted one by one. */
    static final List<ObservationKind> KINDS = Stream.of(ObservationKind.values())
            .filter(kind -> kind != ObservationKind.FIX && !kind.isMeasured())
            .toList();

    private MarkedFiles() {}

    static String getMarker(ObservationKind kind) {
        return STEM + "kind" + kind.code().replace("_", "");
    }

    /** An export with one item of each kind, also of a kind that {@link Life} has no file for. */
    static byte[] writeEveryKind() {
        var lines = new StringBuilder("""
                {"lake_export":{"version":1,"content":"records","created":"2026-01-01T00:00:00Z","lake_version":"0.3.0"}}
                """);
        for (ObservationKind kind : KINDS) {
            String marker = getMarker(kind);
            Instant time = Instant.parse("2019-04-02T06:00:00Z")
                    .plusSeconds(600L * List.of(ObservationKind.values()).indexOf(kind));
            var item = JsonObject.of("kind", kind.code(), "source", "sweep", "title", marker, "body", marker)
                    .put("id", UUID.nameUUIDFromBytes(marker.getBytes(UTF_8)).toString())
                    .put("version", UUID.randomUUID().toString())
                    .put("time", time.toString())
                    .put("end", time.plusSeconds(300).toString())
                    .put("people", JsonArray.of(marker))
                    .put("links", JsonArray.of("https://example.org/" + marker))
                    .put("geometry", JsonObject.of("type", "Point", "coordinates", JsonArray.of(8.8017, 53.0793)))
                    .put("attributes", JsonObject.of("remark", marker));
            if (kind.isInConversation()) {
                item.put("parent", UUID.nameUUIDFromBytes(STEM.getBytes(UTF_8)).toString());
            }
            lines.append(item.encode()).append('\n');
        }
        String checksum = new Sha256().add(lines.toString().getBytes(UTF_8)).hex();
        return (lines + "{\"lake_export\":{\"lines\":" + KINDS.size() + ",\"sha256\":\"" + checksum + "\"}}\n")
                .getBytes(UTF_8);
    }

    /** An export of iCloud Photos, Google Photos and Keep, or a newer one in which their items are in the trash. */
    static byte[] writeSources(boolean isTrashed) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        long modified = isTrashed ? 1_700_000_000 : 1_600_000_000;
        files.put(
                "iCloud Photos/Photos/" + TRASHED.get(0) + ".JPG",
                TestPhoto.at("2019-04-02T14:00:00Z").bytes());
        files.put("iCloud Photos/Photos/Photo Details.csv", """
                imgName,fileChecksum,favorite,hidden,deleted,originalCreationDate,viewCount
                %s.JPG,AQ1x0sampleChecksumNumber001,no,%s,no,"Tuesday April 2,2019 2:00 PM GMT",3
                """.formatted(TRASHED.get(0), isTrashed ? "yes" : "no")
                .getBytes(UTF_8));
        String photo = "Takeout/Google Photos/Photos from 2019/" + TRASHED.get(1) + ".jpg";
        files.put(photo, TestPhoto.at("2019-04-02T15:00:00Z").bytes());
        var sidecar = JsonObject.of("title", TRASHED.get(1) + ".jpg", "url", "https://photos.google.com/photo/1")
                .put("photoTakenTime", JsonObject.of("timestamp", "1554217200"))
                .put("photoLastModifiedTime", JsonObject.of("timestamp", Long.toString(modified)));
        files.put(
                photo + ".json",
                (isTrashed ? sidecar.put("trashed", true) : sidecar).toBuffer().getBytes());
        var note = JsonObject.of("title", "List", "textContent", TRASHED.get(2), "isTrashed", isTrashed)
                .put("isPinned", false)
                .put("createdTimestampUsec", 1_554_220_800_000_000L)
                .put("userEditedTimestampUsec", modified * 1_000_000);
        files.put("Takeout/Keep/List.json", note.toBuffer().getBytes());
        return Life.zip(files);
    }
}
