package datapunk.lake.formats;

import static datapunk.lake.formats.chat.ChatFiles.attribute;
import static datapunk.lake.formats.chat.ChatFiles.identities;
import static datapunk.lake.formats.chat.ChatFiles.times;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.ItemRecord;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Real exports give the counts, times and texts that an independent script found in them. */
class ChatFixturesGolden {
    private static final Set<String> FORMATS =
            Set.of("whatsapp", "meta-messages", "sms-backup", "telegram", "google-voice");

    @TestFactory
    Stream<DynamicTest> aRealExportGivesWhatIsExpected() throws IOException {
        return FormatFixtures.checkSecond(FORMATS, ChatFixturesGolden::check);
    }

    private static void check(FormatFixtures.Fixture fixture) {
        CollectingSink all = RecordingVisitor.of(fixture.file()).all();
        var sink = new CollectingSink();
        all.items().stream().filter(item -> item.kind().isInConversation()).forEach(sink::record);
        Map<String, Object> expected = fixture.expected();

        assertEquals(expected.get("records"), (long) sink.items().size());
        assertEquals(expected.getOrDefault("distinct_records", expected.get("records")), (long)
                identities(sink).size());
        assertEquals(List.of(), all.rejects);
        assertEquals(expected.containsKey("partial"), !all.partial.isEmpty());
        for (String name : List.of("first", "last", "first_local", "last_local")) {
            String time = String.valueOf(expected.get(name));
            assertTrue(
                    !expected.containsKey(name) || times(sink).contains(time.endsWith("Z") ? time : time + "Z"), name);
        }
        assertTrue(sink.items().stream()
                .map(ItemRecord::texts)
                .anyMatch(texts -> List.of(texts.title(), texts.body()).contains(expected.get("text"))));
        if (expected.containsKey("senders")) {
            assertEquals(
                    expected.get("senders"),
                    attribute(sink, "sender").stream()
                            .filter(name -> !name.isEmpty())
                            .distinct()
                            .sorted()
                            .toList());
        }
    }
}
