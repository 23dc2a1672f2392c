package datapunk.lake.formats.lakeexport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.Span;
import datapunk.lake.model.hash.KnownDevice;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The sample is format version 1. It must never change, and every release must read it. */
class LakeExportReaderTest {
    private static final byte[] SAMPLE = SampleFiles.of("lake-export");
    private static final String TEXT = new String(SAMPLE, UTF_8);

    private static CollectingSink read(byte[] bytes) {
        return CollectingSink.of(new LakeExportReader(), bytes);
    }

    private static CollectingSink read(String text) {
        return read(text.getBytes(UTF_8));
    }

    @Test
    void readsVersionOne() {
        CollectingSink sink = read(SAMPLE);
        assertEquals(List.of(), sink.partial);
        var point = (PositionRecord) sink.records.get(0);
        assertEquals(
                List.of(1_554_199_200_123L, 12_370_000_001L, -51_340_000_000L),
                List.of(point.time(), point.lonE9(), point.latE9()));
        assertEquals("{\"z\":1.50,\"method\":\"ü\"}", point.attributes());
        assertEquals(255, KnownDevice.id(point.device()));
        assertEquals(
                point.time() - 2_123,
                point.samples().list(point.time()).getFirst().time());
        assertEquals(
                Span.between(1_554_199_200_000L, 1_554_199_500_000L), ((MeasurementRecord) sink.records.get(1)).span());
        var item = (ItemRecord) sink.records.get(2);
        assertEquals("0b0e7c3a-5a0f-4d6c-8c1e-0123456789ab", item.id().toString());
        assertEquals(
                "GEOMETRYCOLLECTION (POINT (1 2), MULTIPOLYGON (((0 0, 4 0, 4 4, 0 0), (2 1, 3 1, 3 2, 2 1))))",
                item.shape().orElseThrow().toString());
    }

    @Test
    void everyTruncationAndEveryChangedByteIsReported() {
        for (int at = 1; at < SAMPLE.length - 1; at++) {
            CollectingSink truncated = read(Arrays.copyOf(SAMPLE, at));
            assertFalse(truncated.partial.isEmpty() && truncated.rejects.isEmpty(), "cut at " + at);
            byte[] changed = SAMPLE.clone();
            changed[at] ^= 1;
            assertFalse(read(changed).partial.isEmpty(), "changed at " + at);
        }
        assertTrue(read(TEXT + "\n").partial.getFirst().contains("continues after its last line"));
    }

    @Test
    void aRewrittenLineIsNotTakenForAnotherFormat() {
        for (String text : List.of(
                "{\"lat\": 1, \"lon\": 2, \"time\": \"2019-04-02T12:00:00+0200\", \"source\": \"gpx\", \"kind\": \"fix\"}",
                "{\"type\": \"correction\"}\n" + TEXT.lines().toList().getLast())) {
            var head = new ContentHead(text.getBytes(UTF_8));
            assertEquals(
                    "lake-export",
                    FormatReaders.standard().find(head).orElseThrow().format(),
                    text);
        }
    }

    @Test
    void anEndWithoutAStartIsRejected() {
        CollectingSink sink =
                read(TEXT.lines().toList().get(3).replace("\"title\"", "\"end\":\"2020-01-01T00:00:00Z\",\"title\""));
        assertEquals(List.of(), sink.records);
        assertEquals(1, sink.rejects.size());
    }

    @Test
    void aNewerFormatIsNotGuessed() {
        CollectingSink sink = read(TEXT.replace("\"version\":1,", "\"version\":2,"));
        assertEquals(List.of(), sink.records);
        assertTrue(sink.partial.getFirst().contains("Upgrade the lake"));
    }

    @Test
    void theExportOfOneKindNeedsNoChecksum() {
        List<String> lines = TEXT.lines().toList().subList(1, 4);
        for (String line : lines) {
            assertEquals(
                    FormatReader.CERTAIN,
                    new LakeExportReader().certainty(new ContentHead(line.getBytes(UTF_8))),
                    line);
        }
        CollectingSink sink = read(String.join("\n", lines).replace("\"unit\":\"1\"", "\"unit\":\"km\"") + "\n"
                + "x".repeat(ByteLines.MAX_LINE - 1) + "\n" + lines.getFirst());
        assertEquals(List.of(), sink.partial);
        assertEquals(3, sink.records.size());
        assertEquals(2, sink.rejects.size());
    }
}
