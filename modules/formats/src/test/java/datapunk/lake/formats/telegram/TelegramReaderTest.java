package datapunk.lake.formats.telegram;

import static datapunk.lake.formats.chat.ChatFiles.attribute;
import static datapunk.lake.formats.chat.ChatFiles.bodies;
import static datapunk.lake.formats.chat.ChatFiles.identities;
import static datapunk.lake.formats.chat.ChatFiles.times;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.formats.chat.ChatFiles;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TelegramReaderTest {
    private static final String ACCOUNT = ChatFiles.sample("telegram.json");
    private static final String MESSAGES = """
            "messages": [{"id": 1, "date_unixtime": "1615800000", "from": "Ben", "from_id": "user2002", "text": "See this"},
              {"id": 2, "date_unixtime": "1615800000", "from": null, "from_id": "user1001", "text": "",
               "poll": {"question": "Where?", "answers": [{"text": "Lake", "voters": 1}]}}, {"id": 9}]""";

    private static CollectingSink read(String json) {
        return ChatFiles.read(new TelegramReader(), "Export/result.json", json, ReadOptions.NONE);
    }

    @Test
    void aFullExportHasAllChats() {
        CollectingSink sink = read(ACCOUNT);

        assertEquals(List.of("See this", "The hut", "", "", "Cleo created the group “Hikers”", ""), bodies(sink));
        assertEquals(List.of("in", "out", "out", "in", "in", "in"), attribute(sink, "direction"));
        assertEquals(
                List.of("https://example.org/hut"),
                sink.items().getFirst().texts().links());
        assertEquals(
                "[{count:1,emoji:👍,sender:Ada}]", attribute(sink, "reactions").getFirst());
        assertEquals(
                List.of("", "[{folder:photos,name:photo_1.jpg,type:image}]", "", "", "", "[{type:audio}]"),
                attribute(sink, "attachments"));
        assertEquals(List.of("", "1", "", "", "", ""), attribute(sink, "replyTo"));
        assertEquals(
                Optional.of(Shape.point(10.9863, 47.421)), sink.items().get(2).shape());
        assertEquals(
                Span.between(1615800200000L, 1615800295000L),
                sink.only(ObservationKind.CALL).span());
        assertEquals(2, sink.counted("chats"));
    }

    @Test
    void onlyAnIdLinksAContactsNumber() {
        assertEquals(
                List.of("+491512345678", "", "", "+491512345678", "", ""), attribute(read(ACCOUNT), "senderAddress"));
    }

    @Test
    void aSingleChatOverlapsWithTheFullExportWhateverTheOrderOfItsFields() {
        String fields = "\"name\": \"Ben\", \"type\": \"personal_chat\", \"id\": " + ((1L << 32) + 2002);
        for (String json : List.of("{" + fields + "," + MESSAGES + "}", "{" + MESSAGES + "," + fields + "}")) {
            CollectingSink sink = read(json);

            assertEquals("telegram", ChatFiles.format(json));
            assertEquals(List.of("See this", "Where?\nLake"), bodies(sink));
            assertEquals(List.of("in", "out"), attribute(sink, "direction"));
            assertEquals(List.of("time-missing date"), sink.reasons());
            assertTrue(identities(read(ACCOUNT)).containsAll(identities(sink)));
        }
    }

    @Test
    void anOldExportHasLocalTimes() {
        CollectingSink zoned = ChatFiles.read(
                new TelegramReader(), "", ACCOUNT, ReadOptions.NONE.withZone(ZoneId.of("Europe/Berlin")));

        assertEquals(List.of("", "", "", "", "true", "true"), attribute(read(ACCOUNT), "utcAssumed"));
        assertTrue(read(ACCOUNT).assumptions.getFirst().contains("--zone"));
        assertEquals("2021-03-15T09:20:00Z", times(zoned).getFirst());
        assertEquals("2019-07-05T14:56:00Z", times(zoned).getLast());
    }

    @Test
    void contactsMayFillTheHead() {
        String contacts = "{\"user_id\": 0, \"first_name\": \"Dan\", \"phone_number\": \"+49 170 1\"},".repeat(2000);
        byte[] json = TestArchives.text(ACCOUNT.replace("{\"user_id\": 2002", contacts + "{\"user_id\": 2002"));

        assertEquals(6, RecordingVisitor.of(json).all().items().size());
    }

    @Test
    void aTruncatedExportKeepsItsCompleteMessages() {
        CollectingSink sink = read(ACCOUNT.substring(0, ACCOUNT.indexOf("phone_call")));

        assertEquals(3, sink.items().size());
        assertEquals(1, sink.partial.size());
    }

    private static CollectingSink readChat(String messages) {
        return read("{\"name\": \"Anna\", \"type\": \"personal_chat\", \"id\": 7, \"messages\": [" + messages + "]}");
    }

    @Test
    void theInvalidJsonThatTelegramWritesIsRead() {
        CollectingSink sink = readChat("""
                {"id": 1, "date_unixtime": "1615800000", "text": "ä\\x1Fb C:\\\\x41", "buttons": [{"data": "\\x00"}]},
                {"id": 2, "date_unixtime": "1615800001", "text": [{"type": "custom_emoji", "text": "😮",
                  "document_id": video_files/sticker (2).webm
                }]},
                {"id": 3, "date_unixtime": "1615800002", "text": "\\xZZ"}""");

        assertEquals(List.of("ä\u001fb C:\\x41", "😮"), bodies(sink));
        assertEquals(1, sink.reasons().size());
    }

    @Test
    void theTitleIsTheFullNameAndChangesNoId() {
        String own = "{\"id\": 1, \"date_unixtime\": \"1615800000\", \"from\": \"Anna Me\", \"from_id\": \"user1\"}";
        String reply =
                "{\"id\": 2, \"date_unixtime\": \"1615800001\", \"from\": \"Anna Berg\", \"from_id\": \"user7\"}";
        ItemRecord unanswered = readChat(own).items().getFirst();
        List<ItemRecord> answered = readChat(own + "," + reply).items();

        assertEquals("Anna", unanswered.texts().title());
        assertEquals(
                List.of("Anna Berg", "Anna Berg"),
                answered.stream().map(item -> item.texts().title()).toList());
        assertEquals(unanswered.id(), answered.getFirst().id());
        assertEquals(unanswered.parent(), answered.getLast().parent());
    }

    @Test
    void missedConferenceCallsCustomNoticesAndPlaceholdersAreRecognised() {
        CollectingSink sink = readChat("""
                {"id": 1, "type": "service", "date_unixtime": "1615800000", "actor": "Anna", "actor_id": "user7",
                 "action": "conference_call", "is_missed": true},
                {"id": 2, "type": "service", "date_unixtime": "1615800001", "actor": "Anna", "actor_id": "user7",
                 "information_text": "The chat was restored"},
                {"id": 3, "type": "unsupported"}""");

        assertEquals(List.of("missed", ""), attribute(sink, "call"));
        assertEquals(List.of("", "The chat was restored"), bodies(sink));
        assertEquals(List.of(), sink.reasons());
        assertEquals(1, sink.counted("unsupported"));
    }
}
