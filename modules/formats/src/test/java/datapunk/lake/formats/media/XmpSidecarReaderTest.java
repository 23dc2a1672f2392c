package datapunk.lake.formats.media;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.model.ObservationKind;
import java.util.List;
import org.junit.jupiter.api.Test;

final class XmpSidecarReaderTest {
    private static CollectingSink readWithList(String name) {
        String xmp = """
                <x:xmpmeta xmlns:x='adobe:ns:meta/'><rdf:RDF xmlns:rdf='http://www.w3.org/1999/02/22-rdf-syntax-ns#'>
                <rdf:Description rdf:about='' xmlns:dc='http://purl.org/dc/elements/1.1/'
                 xmlns:crs='http://ns.adobe.com/camera-raw-settings/1.0/'>
                <%1$s><rdf:Seq>%2$s</rdf:Seq></%1$s>
                <dc:description><rdf:Alt><rdf:li xml:lang='x-default'>Am Küstenweg</rdf:li></rdf:Alt></dc:description>
                </rdf:Description></rdf:RDF></x:xmpmeta>""".formatted(name, "<rdf:li>d 1</rdf:li>".repeat(300_000));
        return CollectingSink.of(new XmpSidecarReader(), xmp.getBytes(UTF_8));
    }

    @Test
    void anyNumberOfBrushStrokesIsSkipped() {
        assertEquals(
                "Am Küstenweg",
                readWithList("crs:Dabs").only(ObservationKind.MEDIA).texts().body());
    }

    @Test
    void aFloodOfKeywordsIsRefused() {
        CollectingSink sink = readWithList("dc:subject");
        assertEquals(List.of(), sink.records);
        assertEquals(List.of("This XMP file has more than 8 MiB or 20,000 tags, and was not read."), sink.partial);
    }
}
