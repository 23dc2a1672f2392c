package datapunk.lake.formats.media;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.media.TestMedia.ExifBlock;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ExifParserTest {
    private static final int XMP = 700;
    private static final int PHOTOSHOP = 34_377;
    private static final int PANASONIC_PREVIEW = 0x2e;
    private static final Span TAKEN =
            Span.at(Instant.parse("2021-07-04T16:15:00Z").toEpochMilli());

    private static ItemRecord read(byte[] file) {
        return RecordingVisitor.of(TestMedia.zipped("Trip/file", file)).all().only(ObservationKind.MEDIA);
    }

    private static Span readTime(int tag, String list, int values) {
        String xmp = """
                <x:xmpmeta xmlns:x='adobe:ns:meta/'><rdf:RDF xmlns:rdf='http://www.w3.org/1999/02/22-rdf-syntax-ns#'>
                <rdf:Description rdf:about='' xmlns:dc='http://purl.org/dc/elements/1.1/'
                 xmlns:crs='http://ns.adobe.com/camera-raw-settings/1.0/' xmlns:exif='http://ns.adobe.com/exif/1.0/'
                 exif:DateTimeOriginal='2021-07-04T18:15:00+02:00'><%1$s><rdf:Seq>%2$s</rdf:Seq></%1$s>
                </rdf:Description></rdf:RDF></x:xmpmeta>""".formatted(list, "<rdf:li>d</rdf:li>".repeat(values));
        String resource = new String(TestMedia.join("8BIM", (short) 0x0424, (short) 0, xmp.length(), xmp), ISO_8859_1);
        return read(new ExifBlock().image(tag, tag == XMP ? xmp : resource).tiff())
                .span();
    }

    @ParameterizedTest
    @ValueSource(ints = {XMP, PHOTOSHOP})
    void xmpInATiffFileHasTheUsualLimit(int tag) {
        assertEquals(TAKEN, readTime(tag, "dc:subject", 3));
        assertEquals(TAKEN, readTime(tag, "crs:Dabs", 100_000), "editing steps do not count");
        assertNotEquals(TAKEN, readTime(tag, "dc:subject", 10_001));
    }

    @Test
    void aPanasonicFileHasThePositionOfItsPreview() {
        byte[] preview = TestMedia.jpeg(new ExifBlock().somewhere().tiff());
        byte[] raw = TestMedia.join(
                "IIU\0",
                Integer.reverseBytes(24),
                new byte[16],
                Short.reverseBytes((short) 1),
                Short.reverseBytes((short) PANASONIC_PREVIEW),
                Short.reverseBytes((short) 7),
                Integer.reverseBytes(preview.length),
                Integer.reverseBytes(42),
                0,
                preview);
        assertEquals(
                9.447,
                read(raw).shape().orElseThrow().geometry().getCoordinate().getX(),
                1e-9);
    }
}
