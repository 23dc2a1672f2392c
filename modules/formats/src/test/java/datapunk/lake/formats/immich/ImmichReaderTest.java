package datapunk.lake.formats.immich;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.Span;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImmichReaderTest {
    private static final List<ItemRecord> SAMPLE = CollectingSink.of(
                    new ImmichReader(), SampleFiles.of("immich-assets"))
            .items();

    @Test
    void aPhotoHasItsInstantZoneAndNamedPeople() {
        ItemRecord photo = SAMPLE.getFirst();
        assertEquals(Span.at(Instant.parse("2021-05-10T07:30:00.250Z").toEpochMilli()), photo.span());
        assertEquals(List.of("Maren"), photo.texts().people());
        assertEquals("The harbour", photo.texts().body());
        assertTrue(photo.shape().isPresent());
        assertTrue(photo.attributes().contains("\"utcOffsetMinutes\":120"), photo.attributes());
        assertFalse(photo.attributes().contains("seconds"));
        assertEquals(ImmichReader.itemId("0b6f1c1e-7a51-4c0b-9d55-1f0d3a6b2c01"), photo.id());
    }

    @Test
    void bothFormsOfADurationAreRead() {
        for (ItemRecord video : SAMPLE.subList(1, 3)) {
            assertTrue(video.attributes().contains("\"seconds\":65.5"), video.attributes());
            assertTrue(video.shape().isEmpty());
        }
    }

    @Test
    void onlyATimeWithoutAZoneIsWallClockTime() {
        assertEquals(
                List.of(false, true, false),
                SAMPLE.stream()
                        .map(item -> item.attributes().contains("utcAssumed"))
                        .toList());
    }

    @Test
    void aFileTimeIsAnInstant() {
        assertEquals("", zoneAttribute("16:00:00", "null"));
        assertEquals("", zoneAttribute("16:00:02", "null"));
        assertEquals(",'utcOffsetMinutes':120", zoneAttribute("16:00:00", "'Europe/Berlin'"));
        assertEquals(",'utcOffsetMinutes':0", zoneAttribute("16:00:00", "'UTC+0'"));
        assertEquals("", zoneAttribute("16:00:00", "'Nowhere'"));
        assertEquals(",'utcAssumed':true", zoneAttribute("14:00:00", "null"));
        assertEquals(",'utcAssumed':true", zoneAttribute("16:15:00", "null"));
    }

    private static String zoneAttribute(String modified, String zone) {
        String asset = "{'id':'0b6f1c1e-7a51-4c0b-9d55-1f0d3a6b2c01','type':'IMAGE',"
                + "'fileCreatedAt':'2021-07-01T16:00:00Z','localDateTime':'2021-07-01T16:00:00Z',"
                + "'fileModifiedAt':'2021-07-01T" + modified + "Z','exifInfo':{'timeZone':" + zone + "}}";
        return CollectingSink.of(new ImmichReader(), "{'immichAssets':[" + asset + "]}")
                .items()
                .getFirst()
                .attributes()
                .replaceAll(".*image/\\*\"|}", "")
                .replace('"', '\'');
    }

    @Test
    void anIdThatCouldChangeAUrlIsRejected() {
        var sink = CollectingSink.of(
                new ImmichReader(), "{'immichAssets':[{'id':'../users/me','fileCreatedAt':'2021-05-10T07:30:00Z'}]}");
        assertEquals(List.of(), sink.items());
        assertEquals(1, sink.counted("assets"));
    }
}
