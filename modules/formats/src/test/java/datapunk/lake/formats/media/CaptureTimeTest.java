package datapunk.lake.formats.media;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.formats.media.TestMedia.ExifBlock;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class CaptureTimeTest {
    private static final int MODIFIED = 0x132;
    private static final int TAKEN = 0x9003;
    private static final int OFFSET_OF_CHANGE = 0x9010;
    private static final String CLOCK = "2016:05:14 15:00:00";
    private static final Span INSTANT =
            Span.at(Instant.parse("2016-05-14T13:00:00Z").toEpochMilli());

    private static ItemRecord photo(byte[] file) {
        return RecordingVisitor.of(file).all().only(ObservationKind.MEDIA);
    }

    private static String xmp(String attributes) {
        return "<x:xmpmeta xmlns:x='adobe:ns:meta/'><rdf:RDF xmlns:rdf='http://www.w3.org/1999/02/22-rdf-syntax-ns#'>"
                + "<rdf:Description rdf:about='' xmlns:exif='http://ns.adobe.com/exif/1.0/'"
                + " xmlns:xap='http://ns.adobe.com/xap/1.0/' xmlns:photoshop='http://ns.adobe.com/photoshop/1.0/' "
                + attributes + "/></rdf:RDF></x:xmpmeta>";
    }

    /** A JPEG with this Exif and one more segment. */
    private static byte[] jpeg(ExifBlock exif, int marker, Object... content) {
        byte[] rest = TestMedia.jpeg(exif.tiff());
        byte[] segment = TestMedia.join(content);
        return TestMedia.join(
                (short) 0xffd8,
                (short) marker,
                (short) (segment.length + 2),
                segment,
                Arrays.copyOfRange(rest, 2, rest.length));
    }

    private static byte[] jpegWithXmp(ExifBlock exif, String attributes) {
        return jpeg(exif, 0xffe1, "http://ns.adobe.com/xap/1.0/\0", xmp(attributes), "<?xpacket end='r'?>li>\0");
    }

    private static ExifBlock edited() {
        return new ExifBlock().image(MODIFIED, "2020:02:02 10:00:00").photo(OFFSET_OF_CHANGE, "-08:00");
    }

    @Test
    void localTimeIsConvertedByPositionOrByTheZoneOption() {
        byte[] file = TestMedia.jpeg(edited().photo(TAKEN, CLOCK).somewhere().tiff());
        CollectingSink sink = CollectingSink.of(new PhotoReader(), file);
        assertEquals(INSTANT, sink.only(ObservationKind.MEDIA).span());
        assertFalse(sink.only(ObservationKind.MEDIA).attributes().contains("utcAssumed"));
        assertTrue(sink.assumptions.getFirst().contains("at their location"));
        CollectingSink asked =
                CollectingSink.of(new PhotoReader(), file, ReadOptions.NONE.withZone(ZoneId.of("Asia/Tokyo")));
        assertEquals(
                Span.at(Instant.parse("2016-05-14T06:00:00Z").toEpochMilli()),
                asked.only(ObservationKind.MEDIA).span());
        assertEquals(List.of(), asked.assumptions);
    }

    @Test
    void anOldGpsFixDoesNotShiftTheTime() {
        ExifBlock exif = new ExifBlock()
                .photo(TAKEN, CLOCK)
                .somewhere()
                .satellites(7, 12, 1, 31, 1, 0, 1)
                .satellites(29, "2016:05:14");
        assertEquals(INSTANT, photo(TestMedia.jpeg(exif.tiff())).span());
    }

    @Test
    void xmpWinsOverTheLastChange() {
        for (String name : List.of("exif:DateTimeOriginal", "photoshop:DateCreated", "xap:CreateDate")) {
            assertEquals(
                    INSTANT,
                    photo(jpegWithXmp(edited(), name + "='2016-05-14T15:00:00+02:00'"))
                            .span(),
                    name);
        }
    }

    @Test
    void xmpAddsTheOffsetThePositionAndTheTimeOfDay() {
        ExifBlock camera = new ExifBlock().photo(TAKEN, CLOCK);
        assertEquals(
                INSTANT,
                photo(jpegWithXmp(camera, "xap:CreateDate='2016-05-14T15:00+02:00'"))
                        .span());
        ItemRecord placed = photo(jpegWithXmp(camera, "exif:GPSLatitude='40,30.0N' exif:GPSLongitude='3,45,0W'"));
        assertEquals(Optional.of(Shape.point(-3.75, 40.5)), placed.shape());
        assertEquals(INSTANT, placed.span());
        assertEquals(
                INSTANT,
                photo(jpegWithXmp(edited(), "photoshop:DateCreated='2016-05-14' xap:CreateDate='2016-05-14T13:00:00Z'"))
                        .span());
    }

    @Test
    void iptcWinsOverTheLastChange() {
        byte[] records = TestMedia.join(
                (short) 0x1c02, "7", (short) 8, "20160514", (short) 0x1c02, "<", (short) 11, "150000+0200");
        byte[] file =
                jpeg(edited(), 0xffed, "Photoshop 3.0\0", "8BIM", (short) 0x0404, (short) 0, records.length, records);
        assertEquals(INSTANT, photo(file).span());
    }

    private static byte[] jpegWithIptc(ExifBlock exif, String offset) {
        byte[] records = TestMedia.join(
                (short) 0x1c02, "7", (short) 8, "20160514", (short) 0x1c02, "<", (short) 11, "150000" + offset);
        return jpeg(exif, 0xffed, "Photoshop 3.0\0", "8BIM", (short) 0x0404, (short) 0, records.length, records);
    }

    @Test
    void theGpsTimeOutranksAnOffsetFromAnEditor() {
        ExifBlock camera = new ExifBlock()
                .photo(TAKEN, CLOCK)
                .satellites(7, 12, 1, 59, 1, 51, 1)
                .satellites(29, "2016:05:14");
        for (String offset : List.of("+0000", "-0800")) {
            assertEquals(INSTANT, photo(jpegWithIptc(camera, offset)).span(), offset);
        }
        assertEquals(
                INSTANT,
                photo(jpegWithXmp(camera, "xap:CreateDate='2016-05-14T15:00:00+09:00'"))
                        .span());
    }

    @Test
    void anOffsetInXmpOutranksOneInIptc() {
        ExifBlock exif = new ExifBlock()
                .photo(TAKEN, CLOCK)
                .image(700, xmp("exif:DateTimeOriginal='2016-05-14T15:00:00+02:00'"));
        assertEquals(INSTANT, photo(jpegWithIptc(exif, "-0400")).span());
    }

    @Test
    void anEditorsOffsetOfZeroSaysNothing() {
        ExifBlock located = new ExifBlock().photo(TAKEN, CLOCK).somewhere();
        assertEquals(INSTANT, photo(jpegWithIptc(located, "+0000")).span());
        assertEquals(INSTANT, photo(jpegWithIptc(edited().somewhere(), "+0000")).span());
        assertEquals(
                INSTANT,
                photo(jpegWithXmp(located, "xap:CreateDate='2016-05-14T15:00:00Z'"))
                        .span());
        assertTrue(photo(jpegWithIptc(new ExifBlock().photo(TAKEN, CLOCK), "+0000"))
                .attributes()
                .contains("utcAssumed"));
    }

    @Test
    void pngTextIsReadBeforeAndAfterThePicture() {
        byte[] plain = TestMedia.png(new byte[0]);
        for (String chunk : List.of(
                "iTXtXML:com.adobe.xmp\0\0\0\0\0" + xmp("photoshop:DateCreated='2016-05-14T15:00:00+02:00'"),
                "tEXtCreation Time\0Sat, 14 May 2016 15:00:00 +0200")) {
            for (int at : new int[] {33, plain.length - 12}) {
                byte[] file = TestMedia.join(
                        Arrays.copyOf(plain, at),
                        chunk.length() - 4,
                        chunk,
                        "crc.",
                        Arrays.copyOfRange(plain, at, plain.length));
                assertEquals(INSTANT, photo(file).span(), chunk);
            }
        }
    }

    /** A HEIC file whose data has the Exif at this offset, and a thumbnail's Exif with another date before it. */
    private static byte[] heicWithIndexAtEnd(int size, int at) {
        var data = new byte[size];
        new Random(at).nextBytes(data);
        byte[] decoy = new ExifBlock().photo(TAKEN, "2001:01:01 01:01:01").tiff();
        byte[] exif = TestMedia.join(
                6, "Exif\0\0", new ExifBlock().photo(TAKEN, CLOCK).somewhere().tiff());
        System.arraycopy(decoy, 0, data, 0, decoy.length);
        System.arraycopy(exif, 0, data, at, exif.length);
        return TestMedia.join(
                TestMedia.box("ftyp", "heic\0\0\0\0mif1"),
                TestMedia.box("mdat", (Object) data),
                TestMedia.heicMeta(28 + at, exif.length));
    }

    @Test
    void heicIsReadWithItsIndexAfterTheData() {
        for (int at = 65_520; at <= 65_540; at++) {
            assertEquals(INSTANT, photo(heicWithIndexAtEnd(100_000, at)).span(), "across chunks at " + at);
        }
        assertEquals(
                INSTANT, photo(heicWithIndexAtEnd(20 << 20, (20 << 20) - 400)).span());
        byte[] file = heicWithIndexAtEnd(2 << 20, 1 << 20);
        assertEquals(INSTANT, photo(TestArchives.zip("a.heic", file)).span());
        assertEquals(
                INSTANT,
                photo(TestArchives.gzip(TestArchives.tar("a.heic", file))).span());
    }
}
