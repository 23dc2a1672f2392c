package datapunk.lake.formats.googlechat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class GoogleVoiceReaderTest {
    private static final byte[] TEXTS = SampleFiles.of("google-voice");
    private static final byte[] VOICEMAIL = SampleFiles.all().get("google-voice.voicemail.html");
    private static final String PAGE = new String(TEXTS, StandardCharsets.UTF_8);
    private static final String UNANSWERED = PAGE.replaceAll(".*MMS Received.*", "");
    private static final String NAME = "Voice/Calls/Ada Lind - Text - 2025-04-08T15_01_00Z";

    private static List<ItemRecord> read(Object... files) {
        return RecordingVisitor.of(TestArchives.zip(files)).all().items(ObservationKind.CHAT);
    }

    @Test
    void messagesHaveTheirTextsAndFiles() {
        List<ItemRecord> items = read(NAME + ".html", TEXTS, NAME + "-2-1.gif", "x");
        assertEquals(
                List.of("Tea & cake?\n<3 Grüße", ""),
                items.stream().map(item -> item.texts().body()).toList());
        assertEquals(Span.at(1_744_124_460_250L), items.getFirst().span());
        assertEquals(
                "{\"direction\":\"out\",\"addresses\":[\"+12025550143\"]}",
                items.getFirst().attributes());
        assertEquals(
                List.of("Ada Lind - Text - 2025-04-08T15_01_00Z-2-1.gif"),
                items.getLast().texts().media());
    }

    @Test
    void voicemailIsACallInTheSameConversation() {
        ItemRecord call = CollectingSink.of(new GoogleVoiceReader(), VOICEMAIL).only(ObservationKind.CALL);
        assertEquals("Call me back.", call.texts().body());
        assertEquals(Span.between(1_744_041_600_000L, 1_744_041_665_000L), call.span());
        assertTrue(call.attributes().startsWith("{\"call\":\"voicemail\",\"direction\":\"in\""));
        assertEquals(read("a.html", TEXTS).getFirst().parent(), call.parent());
    }

    @Test
    void anUnansweredMessageJoinsItsConversation() {
        ItemRecord answered = read(NAME + ".html", TEXTS).getFirst();
        assertEquals(
                List.of(answered),
                read(
                        NAME + ".html",
                        UNANSWERED,
                        "Voice/Calls/Ada Lind - Voicemail - 2025-04-07T16_00_00Z.html",
                        VOICEMAIL));
        assertEquals(
                answered.parent(),
                read(NAME.replace("Ada Lind", "+12025550143") + ".html", UNANSWERED.replace("Ada Lind", ""))
                        .getFirst()
                        .parent());
        ItemRecord alone = read("a.html", UNANSWERED).getFirst();
        assertEquals(
                List.of(answered.id(), "Ada Lind"),
                List.of(alone.id(), alone.texts().title()));
    }

    @Test
    void aGroupIsKnownByAllItsNumbers() {
        String members =
                "<div class=\"participants\"><a class=\"tel\" href=\"tel:+12025550199\"><span>+12025550199</span></a><a class=\"tel\" href=\"tel:+12025550143\"><span>Ada Lind</span></a></div>";
        ItemRecord message =
                read("a.html", PAGE.replace("hfeed\">", "hfeed\">" + members)).getLast();
        assertEquals("+12025550199, Ada Lind", message.texts().title());
        assertEquals(Optional.of("addresses:+12025550143~+12025550199"), message.parent());
    }

    @Test
    void aFileThatIsCutAnywhereGivesOnlyWholeRecords() {
        for (byte[] page : List.of(TEXTS, VOICEMAIL)) {
            List<UUID> whole = CollectingSink.of(new GoogleVoiceReader(), page).items().stream()
                    .map(ItemRecord::id)
                    .toList();
            for (int length = 1; length < page.length - 1; length++) {
                CollectingSink cut = CollectingSink.of(new GoogleVoiceReader(), Arrays.copyOf(page, length));
                assertEquals(
                        whole.subList(0, cut.items().size()),
                        cut.items().stream().map(ItemRecord::id).toList());
                assertEquals(1, cut.partial.size());
            }
        }
        assertEquals(
                1, read("a.html", PAGE.substring(0, PAGE.indexOf("Received"))).size());
    }
}
