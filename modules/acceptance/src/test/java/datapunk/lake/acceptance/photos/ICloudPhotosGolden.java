package datapunk.lake.acceptance.photos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.testkit.Fixtures;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The iCloud sample of immich-go, and archives that reproduce what its users and those of icloudpd have reported. */
@Tag("integrity")
class ICloudPhotosGolden extends PhotoTestCase {
    private static Path find(String name) {
        Path path = Fixtures.folder().resolveSibling(name);
        assumeTrue(Files.exists(path), "no " + name + " beside the fixtures");
        return path;
    }

    private List<String> photos(String query) {
        return list("/api/photos?" + query, "photos").stream()
                .map(photo -> photo.getString("title") + " " + Instant.ofEpochMilli(photo.getLong("start")))
                .toList();
    }

    @Test
    void eachSampleGivesItsPhotos() throws IOException {
        Path sample = find("fixtures3/icloud-photos");
        List<Object> entries = new ArrayList<>();
        try (Stream<Path> files = Files.list(sample)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString().replace("immich-go__", "");
                entries.add((name.contains("album") ? "iCloud Photos/Albums/" : "iCloud Photos/Photos/")
                        + (name.endsWith(".csv") ? name.replace('_', ' ') : name));
                entries.add(Files.readAllBytes(file));
            }
        }
        load(entries.toArray());
        try (Stream<Path> files = Files.list(find("cases/reports4"))) {
            lake.load(files.filter(file -> file.getFileName().toString().startsWith("icloud"))
                    .toArray(Path[]::new));
        }
        assertEquals(
                List.of(
                        "FullSizeRender-2369297.JPG 2025-01-18T12:15:00Z",
                        "FullSizeRender.JPG 2025-01-18T12:00:00Z",
                        "IMG_1235-original.JPG 2024-12-29T12:15:00Z",
                        "IMG_1234.JPG 2024-12-29T12:00:00Z",
                        "IMG_1200.JPG 2024-03-09T11:00:00Z",
                        "photo_wo_exif.jpg 2023-10-06T12:11:00Z",
                        "IMG_0702.JPG 2022-08-13T11:20:00Z",
                        "IMG_0701.JPG 2022-08-13T11:10:00Z",
                        "IMG_0700.JPG 2022-08-13T11:00:00Z",
                        "IMG_0403.JPG 2018-10-10T15:53:00Z",
                        "IMG_0403.JPG 2014-08-28T07:08:00Z"),
                photos("zone=UTC"));
        assertEquals(List.of("IMG_0702.JPG 2022-08-13T11:20:00Z"), photos("favourite=true"));
        assertEquals(
                List.of("Summer at the lake 2"),
                list("/api/photos/albums", "albums").stream()
                        .map(album -> album.getString("title") + " " + album.getInteger("count"))
                        .toList());
        assertEquals(
                JsonObject.of("media", 11, "memory", 2),
                http.json("/api/summary").getJsonObject("features"));
    }
}
