package datapunk.lake.formats.icloud;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

final class ICloudReadersTest {
    private static final FormatReaders READERS = FormatReaders.standard();
    private static final String PART = "iCloud-bilder Del 1 av 6/";
    private static final String TABLE = PART + "Photos/Photo Details-1.csv";
    private static final String HEADER =
            "imgName,fileChecksum,favorite,hidden,deleted,originalCreationDate,viewCount\n";
    private static final String ROW = "A.JPG,Aa,no,no,no,\"Saturday May 4,2019 9:05 AM GMT\",0\n";

    private static Optional<FormatReader> detect(String path, String text) {
        return READERS.find(new ContentHead(text.getBytes(UTF_8)).named(path));
    }

    private static CollectingSink read(String path, String text) throws IOException {
        var sink = new CollectingSink();
        detect(path, text)
                .orElseThrow()
                .read(new Content(new ByteArrayInputStream(text.getBytes(UTF_8)), path, _ -> false), sink);
        return sink;
    }

    @Test
    void datesAreUtcWithATwelveHourClock() {
        Map.of(
                        "Friday October 06,2023 12:11 PM GMT", "2023-10-06T12:11:00Z",
                        "Friday October 6,2023 12:11 AM GMT", "2023-10-06T00:11:00Z",
                        "Friday October 6, 2023 7:08\u202fPM GMT", "2023-10-06T19:08:00Z",
                        "Saturday June 18,2022 14:00 PM GMT", "2022-06-18T14:00:00Z",
                        "Monday June 6,1960 09:30 AM GMT", "1960-06-06T09:30:00Z")
                .forEach((text, time) ->
                        assertEquals(OptionalLong.of(Instant.parse(time).toEpochMilli()), ExportDate.parse(text)));
        for (String text : List.of("", "Friday February 30,2023 1:11 PM GMT", "Friday May 5,2023 1:11 PM PST")) {
            assertEquals(OptionalLong.empty(), ExportDate.parse(text), text);
        }
    }

    @Test
    void eachRowIsARecordAndItsMarksAreCounted() throws IOException {
        CollectingSink sink = read(TABLE, new String(SampleFiles.of("icloud-photo-details"), UTF_8));
        assertEquals(Map.of("tables", 1L, "rows", 4L, "favourites", 2L, "hidden", 1L, "deleted", 1L), sink.elements);
        assertEquals(
                List.of("IMG_0002.PNG", "Lake, evening.JPG"),
                sink.items().stream()
                        .filter(row -> row.attributes().contains("\"trashed\":true"))
                        .map(row -> row.texts().title())
                        .toList());
    }

    @Test
    void aRowKeepsItsKeyWhenItsPhotoIsDeleted() throws IOException {
        ItemRecord before = read(TABLE, HEADER + ROW).only(ObservationKind.MEDIA);
        ItemRecord after =
                read("Recently Deleted/Photo Details.csv", HEADER + ROW).only(ObservationKind.MEDIA);
        assertEquals(before.id(), after.id());
        assertFalse(before.attributes().contains("trashed"));
        assertTrue(after.attributes().contains("\"trashed\":true"));
    }

    @Test
    void badRowsLoseNoOthers() throws IOException {
        CollectingSink sink =
                read(TABLE, HEADER + "B.JPG,Ab,no,yes,no,soon,0\n,Ac,no,no,no,,0\n" + ROW + "C.JPG,Ad,no");
        assertEquals(List.of("value-missing imgName", "cut-off "), sink.reasons());
        assertEquals(2, sink.items().size());
        assertTrue(sink.items().getFirst().attributes().contains("\"trashed\":true"));
        assertEquals(1, sink.counted("rowsWithoutDate"));
        assertTrue(sink.partial.getFirst().startsWith("The file is truncated"));
    }

    @Test
    void emptyTablesAndMemoriesAreOnlyCounted() throws IOException {
        assertEquals(Map.of("tables", 1L), read(TABLE, "").elements);
        for (String text : List.of("", "imageName\nA.JPG\n")) {
            CollectingSink sink = read(PART + "Memories/Summer.csv", text);
            assertEquals(Map.of("memories", 1L), sink.elements);
            assertEquals(List.of(), sink.records);
        }
    }

    @Test
    void anAlbumHasItsNamesWhateverItsHeader() throws IOException {
        for (String header : List.of("imgName\n", "\ufeffImages\r\n", "imageName\n")) {
            ItemRecord album = read(PART + "Albums/Spe\u0301cial.csv", header + "A.JPG\n\"B, b.JPG\"\nC, c.JPG\n")
                    .only(ObservationKind.MEMORY);
            assertEquals("Spécial", album.texts().title());
            assertEquals(
                    "{\"folder\":\"iCloud/Spécial\",\"fileNames\":[\"A.JPG\",\"B, b.JPG\",\"C, c.JPG\"]}",
                    album.attributes());
        }
        assertEquals(Optional.empty(), detect("Shop/list.csv", "Images\nA.JPG\n"));
    }

    @Test
    void aLongAlbumContinuesWithoutATitle() throws IOException {
        int names = AlbumListReader.NAMES_PER_RECORD + 1;
        CollectingSink sink = read(PART + "Albums/All.csv", "Images\n" + "A.JPG\n".repeat(names));
        assertEquals(
                List.of("All", ""),
                sink.items().stream().map(part -> part.texts().title()).toList());
        assertEquals(names, sink.counted("albumEntries"));
    }
}
