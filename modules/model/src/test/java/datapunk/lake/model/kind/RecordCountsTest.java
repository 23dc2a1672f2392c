package datapunk.lake.model.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.model.ObservationKind;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RecordCountsTest {
    @Test
    void aFileCountsItsPartsUnderTheirOwnNouns() {
        Map<String, Long> kinds =
                Map.of("fix", 10L, "activity_sample", 30L, "memory", 3L, "app_use", 2L, "web_visit", 2L, "search", 1L);
        Map<String, Long> elements = Map.of("#repeated-fixes", 1L, "albums", 2L, "#places:app_use", 3L);
        assertEquals(
                Map.of("point", 9L, "album", 2L, "trip", 1L, "check_in", 2L, "web", 3L),
                RecordCounts.ofFile("any", kinds, elements, Set.of()).toCodes());
        assertEquals(
                Map.of("point", 9L, "trip", 1L, "check_in", 2L, "web", 2L),
                RecordCounts.ofFile(
                                "any",
                                kinds,
                                elements,
                                Set.of(ObservationKind.MEDIA, ObservationKind.SEARCH, ObservationKind.APP_USE))
                        .toCodes());
    }

    @Test
    void onlyTheGalleryHasPhotos() {
        Map<String, Long> media = Map.of("media", 12L, RecordCounts.PHOTOS, 3L, RecordCounts.AUDIO, 1L);
        assertEquals(
                Map.of("media_file", 12L),
                RecordCounts.ofFile("video", media, Map.of(), Set.of()).toCodes());
        assertEquals(
                Map.of("photo_record", 12L),
                RecordCounts.ofFile("xmp-sidecar", media, Map.of(), Set.of()).toCodes());
        assertEquals(
                Map.of("photo", 3L, "audio", 1L),
                RecordCounts.ofStored(media, Set.of()).toCodes());
        assertEquals(
                Map.of(),
                RecordCounts.ofStored(media, Set.of(ObservationKind.MEDIA)).toCodes());
    }

    @Test
    void aRemovalNamesThePartThatItTakes() {
        Map<String, Long> kinds = Map.of("memory", 1L, "document", 2L, "music", 3L);
        assertEquals(
                Map.of("album", 1L, "document", 2L, "music", 3L),
                RecordCounts.ofRemoval(kinds, Set.of(ObservationKind.MEDIA)).toCodes());
        assertEquals(
                Map.of("trip", 1L, "place_file", 2L, "music", 3L),
                RecordCounts.ofRemoval(kinds, Set.of(ObservationKind.PLACE)).toCodes());
    }

    @Test
    void whatGoesWithPlacesIsCountedThereOnce() {
        var stored = RecordCounts.parse(Map.of("document", 5, "device_state", 4, "place_state", 1, "trip", 1));
        stored.moveToPlaces(RecordCounts.parse(Map.of("place_file", 2, "place_state", 3, "trip", 1)));
        assertEquals(
                Map.of("document", 3L, "place_file", 2L, "device_state", 2L, "place_state", 3L, "trip", 1L),
                stored.toCodes());
    }
}
