package datapunk.lake.formats.media;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.ContentVisitor.Outcome;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.formats.documents.DocumentReader;
import datapunk.lake.formats.media.TestMedia.ExifBlock;
import datapunk.lake.model.FormerItem;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.hash.ContentHashes;
import datapunk.lake.model.hash.Sha256;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MediaReaderTest {
    private static final int MAKER = 0x10f;
    private static final int MODEL = 0x110;
    private static final int TAKEN = 0x9003;
    private static final int OFFSET = 0x9011;
    private static final int SATELLITE_TIME = 7;
    private static final int SATELLITE_DATE = 29;
    private static final long QUARTER_PAST =
            Instant.parse("2021-07-04T16:15:00Z").toEpochMilli();

    private static ExifBlock exif() {
        return new ExifBlock()
                .image(MAKER, "Pear")
                .image(MODEL, "Pear Phone 7")
                .photo(TAKEN, "2021:07:04 18:15:00")
                .photo(OFFSET, "+02:00")
                .somewhere();
    }

    private static ItemRecord item(byte[] file) {
        return RecordingVisitor.of(TestMedia.zipped("Trip/file", file)).all().only(ObservationKind.MEDIA);
    }

    private static void assertPlace(ItemRecord item) {
        assertEquals(
                9.447, item.shape().orElseThrow().geometry().getCoordinate().getX(), 1e-9);
        assertEquals(
                54.7937, item.shape().orElseThrow().geometry().getCoordinate().getY(), 1e-9);
    }

    @Test
    void aPhotoHasTimePlaceCameraAndSize() {
        byte[] file = TestMedia.jpeg(exif().tiff());
        ItemRecord photo = item(file);
        ContentHashes hashes = ContentHashes.find(photo.attributes()).orElseThrow();
        assertEquals(new Sha256().add(file).id(), hashes.checksums().getFirst());
        assertEquals("file", photo.texts().title());
        assertEquals(Span.at(QUARTER_PAST), photo.span());
        assertPlace(photo);
        assertEquals(
                "{\"fileName\":\"file\",\"folder\":\"Trip\",\"type\":\"image/jpeg\",\"bytes\":" + file.length
                        + ",\"device\":\"Pear Phone 7\",\"utcOffset\":\"+02:00\",\"width\":4000,\"height\":3000"
                        + ",\"altitude\":3.5,\"content hashes\":"
                        + hashes.toJson() + "}",
                photo.attributes());
    }

    @Test
    void bmpAndJpegXlArePhotos() throws IOException {
        byte[] bmp = TestMedia.join("BM", new byte[12], 0x28000000, 0x10000000, 0xf4ffffff, new byte[40]);
        assertTrue(item(bmp).attributes().contains("\"width\":16,\"height\":12,"));
        var document = new CollectingSink();
        new DocumentReader().read(new Content(new ByteArrayInputStream(bmp), "Trip/file", _ -> false), document);
        assertEquals(
                document.only(ObservationKind.DOCUMENT).id(),
                FormerItem.find(item(bmp).attributes()).orElseThrow().id());
        // A small size with a height of 6 * 8 pixels and the ratio 4:3.
        byte[] codestream = TestMedia.join((short) 0xff0a, (short) 0xcb00, new byte[20]);
        assertTrue(item(codestream).attributes().contains("\"width\":64,\"height\":48,"));
        byte[] exif = TestMedia.join(0, exif().tiff());
        // Brotli's header of an uncompressed block, and its empty last block.
        int header = ((exif.length - 1) << 4) | (1 << 20);
        byte[] stored = TestMedia.join(
                new byte[] {(byte) header, (byte) (header >> 8), (byte) (header >> 16)}, exif, new byte[] {3});
        for (byte[] metadata : List.of(TestMedia.box("Exif", (Object) exif), TestMedia.box("brob", "Exif", stored))) {
            ItemRecord photo =
                    item(TestMedia.join(12, "JXL ", 0x0d0a870a, TestMedia.box("jxlp", 0, codestream), metadata));
            assertEquals(Span.at(QUARTER_PAST), photo.span());
            assertPlace(photo);
            assertTrue(photo.attributes().contains("image/jxl"));
        }
        byte[] repeated = TestMedia.join(
                12, "JXL ", 0x0d0a870a, TestMedia.box("brob", "Exif", "junk"), TestMedia.box("brob", "Exif", stored));
        assertEquals(Optional.empty(), item(repeated).shape(), "only the first box of a type is decompressed");
    }

    @Test
    void aVideoMayBeginWithFreeSpaceAndHaveItsPositionInAnItemList() {
        byte[] position = TestMedia.box("\u00a9xyz", (Object) TestMedia.box("data", 1, 0, "+54.7937+009.4470/"));
        byte[] list = TestMedia.box("meta", 0, TestMedia.box("ilst", (Object) position));
        byte[] file = TestMedia.mp4("isom", QUARTER_PAST / 1000, TestMedia.box("udta", (Object) list));
        System.arraycopy(TestMedia.join("free"), 0, file, 4, 4);
        assertEquals(Span.at(QUARTER_PAST), item(file).span());
        assertPlace(item(file));
    }

    @Test
    void textIsNotTakenForMedia() {
        for (String text : List.of("The freedom of the road", "The widest road", "BMW service book, volume 2")) {
            assertEquals(Optional.empty(), MediaType.of(ContentHead.ofLatin1(text)), text);
        }
    }

    @Test
    void everyFormatOfPicturesIsReadAlike() {
        byte[] exif = exif().tiff();
        for (byte[] file :
                List.of(TestMedia.jpeg(exif), TestMedia.png(exif), TestMedia.webp(exif), TestMedia.heic(exif), exif)) {
            ItemRecord photo = item(file);
            assertEquals(Span.at(QUARTER_PAST), photo.span(), photo.attributes());
            assertPlace(photo);
            assertTrue(photo.attributes().contains("Pear Phone 7"), photo.attributes());
            assertEquals(file != exif, photo.attributes().contains("\"width\":"), photo.attributes());
        }
    }

    @Test
    void theSatellitesTellHowFarAClockIsFromUtc() {
        var exif = new ExifBlock()
                .photo(TAKEN, "2021:07:04 22:01:30")
                .satellites(SATELLITE_TIME, 16, 1, 15, 1, 58, 1)
                .satellites(SATELLITE_DATE, "2021:07:04");
        ItemRecord photo = item(TestMedia.jpeg(exif.tiff()));
        assertEquals(Span.at(Instant.parse("2021-07-04T16:16:30Z").toEpochMilli()), photo.span());
        assertTrue(photo.attributes().contains("\"utcOffset\":\"+05:45\""), photo.attributes());
    }

    @Test
    void aClockWithoutZoneIsTakenForUtcAndSaysSo() {
        ItemRecord photo = item(TestMedia.jpeg(new ExifBlock()
                .photo(TAKEN, "2021:07:04 16:15:00")
                .photo(0x9291, "250")
                .tiff()));
        assertEquals(Span.at(QUARTER_PAST + 250), photo.span());
        assertTrue(photo.attributes().contains("\"utcAssumed\":true"), photo.attributes());
    }

    @Test
    void zerosAreNoTimeAndNoPlace() {
        ItemRecord photo = item(TestMedia.jpeg(new ExifBlock()
                .photo(TAKEN, "0000:00:00 00:00:00")
                .satellites(1, "N")
                .satellites(2, 0, 1, 0, 1, 0, 1)
                .satellites(3, "E")
                .satellites(4, 0, 1, 0, 1, 0, 1)
                .tiff()));
        assertEquals(Span.TIMELESS, photo.span());
        assertEquals(Optional.empty(), photo.shape());
    }

    @Test
    void aFileWithoutAnyMetadataIsAnItemToo() {
        for (String magic :
                List.of("\u00ff\u00d8\u00ff", "\u0089PNG\r\n", "GIF89a", "\0\0\0\u0018ftypmp42", "ID3", "OggS")) {
            ItemRecord item = item(magic.getBytes(StandardCharsets.ISO_8859_1));
            assertEquals(Span.TIMELESS, item.span());
            assertEquals(List.of("file"), item.texts().media());
        }
    }

    @Test
    void aFilmHasTimePlaceAndLength() {
        byte[] place =
                TestMedia.box("udta", TestMedia.box("\u00a9xyz", (short) 22, (short) 0, "+54.7937+009.4470+3.5/"));
        ItemRecord film = item(TestMedia.mp4("mp42", QUARTER_PAST / 1000, place));
        assertEquals(Span.at(QUARTER_PAST), film.span());
        assertPlace(film);
        assertTrue(
                film.attributes()
                        .contains(
                                "\"width\":1080,\"height\":1920,\"altitude\":3.5,\"seconds\":90.0,\"content hashes\""),
                film.attributes());
    }

    @Test
    void theNotesOfAnIphoneAreMoreExactThanTheHeaderOfItsFilm() {
        byte[] notes = TestMedia.notes(
                "com.apple.quicktime.make", "Pear",
                "com.apple.quicktime.model", "Phone 7",
                "com.apple.quicktime.location.ISO6709", "+54.7937+009.4470+003.500/",
                "com.apple.quicktime.creationdate", "2021-07-04T18:15:00+0200");
        ItemRecord film = item(TestMedia.mp4("qt  ", QUARTER_PAST / 1000 + 9999, notes));
        assertEquals(Span.at(QUARTER_PAST), film.span());
        assertPlace(film);
        assertTrue(
                film.attributes().contains("\"device\":\"Pear Phone 7\",\"utcOffset\":\"+02:00\""), film.attributes());
    }

    @Test
    void copiesAreOneAndScansThatBeginAlikeAreNot() {
        byte[] photo = TestMedia.jpeg(exif().tiff());
        byte[] scan = Arrays.copyOf(TestMedia.png(new byte[0]), 9000);
        List<ItemRecord> items = RecordingVisitor.of(
                        TestArchives.zip("2021/a.jpg", photo, "Sea/a(1).jpg", photo, "1.png", scan, "2.png", scan))
                .all()
                .items();
        assertEquals(items.get(0).key(), items.get(1).key());
        assertNotEquals(items.get(2).key(), items.get(3).key());
    }

    @Test
    void ofAFileOnlyWhatItsMetadataNeedsIsRead() throws IOException {
        byte[] head = TestMedia.mp4("mp42", QUARTER_PAST / 1000);
        byte[] start = TestMedia.join(TestMedia.box("ftyp", "mp42"), 1, "mdat", 0, 0);
        long size = 4L << 30;
        java.nio.ByteBuffer.wrap(start)
                .putInt(start.length - 8, (int) (size >> 32))
                .putInt(start.length - 4, (int) size);
        var film = new LongFilm(start, start.length - 16 + size, head);
        var sink = new CollectingSink();
        new VideoReader().readMetadata(new Content(film, "x.mp4", _ -> false), sink);
        assertEquals(Span.at(QUARTER_PAST), sink.items().getFirst().span());
        assertTrue(film.read < 500_000, "read " + film.read);
    }

    /** Something short, gigabytes of nothing, and another film behind them. */
    private static final class LongFilm extends InputStream {
        private final byte[] start;
        private final long end;
        private final byte[] tail;
        private long position;
        private long read;

        LongFilm(byte[] start, long end, byte[] tail) {
            this.start = start;
            this.end = end;
            this.tail = tail;
        }

        @Override
        public int read() {
            read++;
            long at = position++;
            return at < start.length
                    ? start[(int) at] & 0xff
                    : at < end ? 0 : at < end + tail.length ? tail[(int) (at - end)] & 0xff : -1;
        }

        @Override
        public long skip(long n) {
            position += n;
            return n;
        }
    }

    @Test
    void aPictureByItselfThatSaysNothingIsKept() {
        RecordingVisitor screenshot = RecordingVisitor.of(TestMedia.png(new byte[0]));
        assertInstanceOf(Outcome.Complete.class, screenshot.outcome("in.bin"));
        assertEquals(Span.TIMELESS, screenshot.all().only(ObservationKind.MEDIA).span());
        assertEquals(
                1,
                RecordingVisitor.of(TestMedia.png(exif().tiff())).all().records.size());
    }
}
