package datapunk.lake.formats.googlechat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class GoogleChatReaderTest {
    private static final byte[] MESSAGES = SampleFiles.of("google-chat");
    private static final String SAM = "{\"name\":\"Sam Holm\",\"email\":\"Sam@example.org\",\"user_type\":\"Human\"}";
    private static final String FOLDER = "Google Chat/Groups/DM aB3-xQAAAAE/";

    private static Object[] takeout(String name) {
        return new Object[] {
            FOLDER + "messages.json",
            MESSAGES,
            FOLDER + "group_info.json",
            "{\"name\":\"" + name + "\",\"members\":[" + SAM
                    + ",{\"name\":\"Ada Lind\",\"email\":\"ada@example.org\"}]}",
            "Google Chat/Users/User 1/user_info.json",
            "{\"user\":" + SAM + ",\"membership_info\":[]}"
        };
    }

    private static void assertHas(ItemRecord item, String... parts) {
        for (String part : parts) {
            assertTrue(item.attributes().replace("\"", "").contains(part), item.attributes());
        }
    }

    @Test
    void aZipAndATgzGiveTheSameConversation() {
        List<ItemRecord> items = RecordingVisitor.of(TestArchives.zip(takeout("Group Chat")))
                .all()
                .items();
        assertEquals(
                items,
                RecordingVisitor.of(TestArchives.gzip(TestArchives.tar(takeout(""))))
                        .all()
                        .items());
        assertEquals(
                List.of("Lunch at the harbour?", "At one", "Pier 4", ""),
                items.stream().map(item -> item.texts().body()).toList());
        assertEquals("Ada Lind", items.get(1).texts().title());
        assertHas(
                items.get(0),
                "direction:in",
                "senderAddress:ada@example.org",
                "{emoji:👍,sender:Sam Holm}",
                "name:File-a_.jpg,folder:DM aB3-xQAAAAE");
        assertHas(
                items.get(1),
                "direction:out",
                "addresses:[ada@example.org]",
                "earlierTexts:At noon",
                "File-a_(1).jpg",
                "edited:2025-04-08T15:09:00Z");
        assertEquals(
                Span.at(Instant.parse("2025-04-08T15:02:00Z").toEpochMilli()),
                items.get(1).span());
        assertEquals(Optional.of(Shape.point(12.5683, 55.6761)), items.get(2).shape());
        assertHas(items.get(3), "status:deleted");
    }

    @Test
    void aFileAloneHasTheSameIdsAndSaysWhatItLacks() {
        ItemRecord named = RecordingVisitor.of(TestArchives.zip(takeout("Lunch club")))
                .all()
                .items()
                .getFirst();
        CollectingSink alone = CollectingSink.of(new GoogleChatReader(), MESSAGES);
        ItemRecord first = alone.items().getFirst();
        assertEquals(List.of(named.id(), named.parent()), List.of(first.id(), first.parent()));
        assertEquals(
                List.of("Lunch club", "Ada Lind, Sam Holm"),
                List.of(named.texts().title(), first.texts().title()));
        assertFalse(first.attributes().contains("direction"));
        assertTrue(alone.assumptions.getFirst().contains("user_info.json"));
    }

    @Test
    void timesAreReadInTheLanguageOfTheAccount() {
        List<String> wrong = new ArrayList<>();
        for (String language :
                "en en-GB en-CA de fr fr-CA es es-MX it pt nl sv da nb fi pl cs hu ro ru uk el tr ja ko zh zh-TW id vi th he ar hi ca hr"
                        .split(" ", -1)) {
            var format = DateTimeFormatter.ofLocalizedDateTime(FormatStyle.FULL, FormatStyle.LONG)
                    .withLocale(Locale.forLanguageTag(language));
            for (int day = 0; day < 365; day += 9) {
                var time = ZonedDateTime.of(2021, 1, 1, day * 5 / 9 % 24, 7, 9, 0, ZoneId.of("UTC"))
                        .plusDays(day);
                CollectingSink sink = CollectingSink.of(
                        new GoogleChatReader(), "{'messages':[{'created_date':'" + format.format(time) + "'}]}");
                if (!sink.items().stream()
                        .map(ItemRecord::span)
                        .toList()
                        .equals(List.of(Span.at(time.toEpochSecond() * 1000)))) {
                    wrong.add(format.format(time) + sink.reasons());
                    break;
                }
            }
        }
        assertEquals(List.of(), wrong);
    }

    @Test
    void theSurveyStopsAtItsMemoryLimitAndSaysSo() {
        List<Object> files = new ArrayList<>(List.of(takeout("")));
        for (int i = 0; i < 35; i++) {
            files.addAll(List.of(
                    i + "/group_info.json", "{\"members\":[" + SAM + "],\"name\":\"" + "a".repeat(1_000_000) + "\"}"));
        }
        CollectingSink sink =
                RecordingVisitor.of(TestArchives.zip(files.toArray())).all();
        assertEquals(4, sink.items(ObservationKind.CHAT).size());
        assertTrue(sink.assumptions.toString().contains("too many chat files"));
    }

    @Test
    void damageIsReported() {
        CollectingSink cut = CollectingSink.of(new GoogleChatReader(), Arrays.copyOf(MESSAGES, MESSAGES.length - 20));
        assertEquals(List.of(3, 1), List.of(cut.items().size(), cut.partial.size()));
        assertEquals(
                List.of("time-missing created_date", "time-invalid created_date"),
                CollectingSink.of(
                                new GoogleChatReader(),
                                "{'messages':[{'text':'a'},{'created_date':'April 8, 2025 at 3:01:00 PM'}]}")
                        .reasons());
    }
}
