package datapunk.lake.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.ContentVisitor.Outcome;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same promise for the readers of all JSON formats. */
final class DocumentEndTest {
    private static final String RECORDS =
            "{\"locations\":[{\"latitudeE7\":10,\"longitudeE7\":20,\"timestampMs\":\"1500000000000\"}]}";
    private static final String NO_RECORDS = "{\"locations\":[]}";
    private static final String SETTINGS =
            "{\"deviceSettings\":[{\"deviceTag\":1}],\"modifiedTime\":\"2024-05-06T07:08:09Z\"}";
    private static final String VISIT =
            "{\"startTime\":\"2024-05-06T07:00:00Z\",\"endTime\":\"2024-05-06T08:00:00Z\",\"visit\":"
                    + "{\"topCandidate\":{\"placeLocation\":\"geo:52.5,13.4\"}}}";
    private static final String IOS = "[" + VISIT + "]";
    private static final String ANDROID =
            "{\"semanticSegments\":[],\"rawSignals\":[],\"userLocationProfile\":{\"persona\":{\"a\":1}}}";
    private static final String SEMANTIC = "{\"timelineObjects\":[]}";
    private static final String EDITS = "{\"timelineEdits\":[]}";

    @ParameterizedTest
    @ValueSource(strings = {RECORDS, NO_RECORDS, SETTINGS, IOS, ANDROID, SEMANTIC, EDITS})
    void whatFollowsTheEndMakesTheContentPartialAndTheRestIsKept(String json) {
        int alone = RecordingVisitor.of(TestArchives.text(json)).all().records.size();
        String far = " ".repeat(300_000);
        for (String after : new String[] {json, "\n" + json, "x", "]", "}", ",", "\0\0PK", far + "{"}) {
            RecordingVisitor visitor = RecordingVisitor.of(TestArchives.text(json + after));
            var partial = assertInstanceOf(Outcome.Partial.class, visitor.outcome("in.bin"), after.strip());
            long at = json.length()
                    + after.length()
                    - after.replaceFirst("^[\\s\0]+", "").length();
            assertTrue(partial.why().contains("after the end of the document at byte " + at + ","), partial.why());
            assertEquals(alone, visitor.all().records.size());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {RECORDS, NO_RECORDS, SETTINGS, IOS, ANDROID, SEMANTIC, EDITS})
    void whiteSpaceAndNulBytesMayFollowTheEnd(String json) {
        for (String after : new String[] {"", "\r\n\t ", "\0", "\0".repeat(300_000) + "\n"}) {
            RecordingVisitor visitor = RecordingVisitor.of(TestArchives.text(json + after));
            assertEquals(new Outcome.Complete(json.length() + after.length()), visitor.outcome("in.bin"));
        }
    }
}
