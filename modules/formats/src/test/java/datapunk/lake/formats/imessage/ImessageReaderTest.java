package datapunk.lake.formats.imessage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentVisitor.Outcome;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.model.FormerConversation;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.Texts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ImessageReaderTest {
    private static final byte[] SAMPLE = SampleFiles.of("imessage");
    private static final String IN_BACKUP = "3d/3d0d7e5fb2ce288813306e4d4636395e047a3d28";
    private static final String MANY = "with recursive n(i) as (select 1 union all select i + 1 from n where i < 300)"
            + " insert into message (guid, text, date, handle_id) select i, 'Text', 700005000 + i, 1 from n";

    @TempDir
    private Path folder;

    /** Changes the sample, and returns the file with this suffix as it is while the database is open. */
    private byte[] change(String sql, String suffix) throws IOException, SQLException {
        Path file = Files.write(folder.resolve("chat.db"), SAMPLE);
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("pragma synchronous = off;" + sql);
            return Files.readAllBytes(Path.of(file + suffix));
        }
    }

    private static CollectingSink read(byte[] bytes) {
        return RecordingVisitor.of(bytes).all();
    }

    private static void assertContains(String text, String part) {
        assertTrue(text.contains(part), text);
    }

    @Test
    void readsTextsGroupsReactionsAndEdits() {
        List<ItemRecord> items = read(SAMPLE).items();
        assertEquals(
                List.of(
                        "Lunch?",
                        "Grüße! ".repeat(20).strip(),
                        "The summit",
                        "At two",
                        "",
                        "Named the conversation “Hiking”"),
                items.stream().map(item -> item.texts().body()).toList());
        assertEquals(1_678_307_260_000L, items.getFirst().span().start().orElseThrow());
        assertEquals(
                new Texts(
                        "Hiking",
                        "The summit",
                        List.of("ben@example.org"),
                        List.of(),
                        List.of("Attachments/0a/10/AB12/IMG_1.jpg")),
                items.get(2).texts());
        assertContains(items.get(2).attributes(), "[{\"emoji\":\"❤️\",\"sender\":\"+15555550101\"}]");
        assertContains(items.get(3).attributes(), "\"earlierTexts\":[\"At one\"]");
        assertContains(items.get(4).attributes(), "\"status\":\"unsent\"");
    }

    private List<ItemRecord> readChats(String rows) throws IOException, SQLException {
        return read(change("""
                drop table chat; delete from chat_handle_join; delete from chat_message_join;
                delete from message; delete from handle;
                create table chat (chat_identifier, style, service_name, display_name);
                """ + rows + """
                insert into message (rowid, guid, text, date, handle_id, is_from_me)
                select chat_id, chat_id, 'Hi', 700000000, min(handle_id), 0 from chat_handle_join group by 1;
                insert into chat_message_join (chat_id, message_id) select rowid, rowid from chat""", "")).items();
    }

    @ParameterizedTest
    @CsvSource({
        "RCS, '', '', 3, a",
        "iMessage, Team, Team, 3, a",
        "RCS, '', Team, 3, b",
        "RCS, Team, Club, 3, b",
        "RCS, '', '', 4, b",
        "SMS, '', '', 3, b"
    })
    void aGroupStaysOneIfOnlyItsServiceChanges(String service, String name, String newName, int member, String key)
            throws Exception {
        List<ItemRecord> items = readChats("""
                insert into handle (rowid, id) values (1, '+12025550101'), (2, 'b@x.org'), (3, 'B@x.org'), (4, 'c@x.org');
                insert into chat values ('a', 43, 'SMS', '%s'), ('b', 43, '%s', '%s');
                insert into chat_handle_join values (1, 1), (1, 2), (2, %d), (2, 1);
                """.formatted(name, service, newName, member));

        assertEquals(
                List.of("id:group:a", "id:group:" + key),
                items.stream().map(item -> item.parent().orElseThrow()).toList());
        assertEquals(
                key.equals("a"),
                FormerConversation.find(items.getLast().attributes()).isPresent());
    }

    @ParameterizedTest
    @ValueSource(strings = {"(smsft)", "(smsfp)", "(smsft_fi)", " (SMSFP_of)", "(smsft)(smsft)", "(filtered)"})
    void theSuffixOfAFilterIsNotPartOfAnAddress(String suffix) throws Exception {
        ItemRecord item = readChats("""
                insert into handle (rowid, id) values (1, '+12025550101%1$s');
                insert into chat values ('+12025550101%1$s', 45, 'SMS', '');
                insert into chat_handle_join values (1, 1);
                """.formatted(suffix)).getFirst();

        assertEquals(new Texts("+12025550101", "Hi", List.of("+12025550101"), List.of(), List.of()), item.texts());
        assertEquals(Optional.of("id:+12025550101"), item.parent());
        assertEquals(
                ItemRecord.id(item.feed(), "id:+12025550101" + suffix.toLowerCase(Locale.ROOT)),
                FormerConversation.find(item.attributes()).orElseThrow().id());
    }

    @Test
    void aRemovedStickerIsAReactionThatChangesNoOther() throws Exception {
        CollectingSink sink = read(change("""
                insert into message (guid, date, handle_id, is_from_me, associated_message_type, associated_message_guid)
                values ('S', 700009000, 1, 0, 3007, 'p:0/G3')""", ""));
        assertEquals(read(SAMPLE).items(), sink.items());
        assertEquals(List.of(), sink.reasons());
    }

    @Test
    void datesInSecondsGiveTheSameItems() throws Exception {
        assertEquals(
                read(SAMPLE).items(),
                read(change("update message set date = date / 1000000000", "")).items());
    }

    @Test
    void aTypedStreamMayBeEmptyOrStateAWrongLength() {
        Map.of("\0\u0086\u0086", "", "zHi\u0086\u0084\u0002iI", "Hi", "zH", "damaged")
                .forEach((end, text) -> {
                    byte[] bytes = ("\u0004\u000bstreamtyped\u0084\u0001+" + end).getBytes(StandardCharsets.ISO_8859_1);
                    assertEquals(text, TypedStream.findText(bytes).orElse("damaged"));
                });
    }

    @Test
    @Tag("integrity")
    void reactionsToAMissingMessageAreKeptAsMessages() throws Exception {
        assertEquals(
                8,
                read(change("delete from message where guid = 'G3'", ""))
                        .records
                        .size());
    }

    @Test
    @Tag("integrity")
    void aCutDatabaseKeepsItsReadableMessages() throws Exception {
        byte[] whole = change(MANY, "");
        CollectingSink sink = read(Arrays.copyOf(whole, whole.length - 700));
        assertTrue(sink.records.size() > 250);
        assertContains(sink.partial.getFirst(), "truncated");
    }

    @Test
    @Tag("integrity")
    void aLogAddsOnlyItsChangesAndItsDamageIsReported() throws Exception {
        byte[] database = change("pragma journal_mode = wal", "");
        byte[] log = change(
                "pragma journal_mode = wal;" + MANY + "; update message set text = 'Tea?' where rowid = 1", "-wal");
        assertContains(read(database).assumptions.toString(), "-wal");
        CollectingSink whole = read(TestArchives.zip("sms.db-wal", log, "sms.db", database));
        assertEquals(307, whole.records.size());
        assertTrue(whole.partial.isEmpty() && whole.assumptions.isEmpty());

        log[log.length - 1]++;
        for (byte[] bad : List.of(log, Arrays.copyOf(log, log.length - 100))) {
            CollectingSink sink = read(TestArchives.zip("sms.db-wal", bad, "sms.db", database));
            assertEquals(306, sink.records.size());
            assertContains(sink.partial.getFirst(), "damaged");
        }
    }

    @Test
    void aBackupNamesAttachmentsByTheirHashes() {
        assertEquals(
                List.of("50/505d026d8afff77a63a17dd6d59d5010b3979d23"),
                read(TestArchives.zip(IN_BACKUP, SAMPLE)).items().get(2).texts().media());
    }

    @Test
    void anEncryptedBackupSaysWhatToDo() throws IOException {
        byte[] noise = new byte[4096];
        new Random(1).nextBytes(noise);
        assertEquals(
                new Outcome.Failed(IphoneBackup.ENCRYPTED),
                RecordingVisitor.of(TestArchives.zip(IN_BACKUP, noise)).outcome(IN_BACKUP));
        Files.createDirectory(folder.resolve("3d"));
        Files.write(folder.resolve(IN_BACKUP), noise);
        assertTrue(IphoneBackup.isEncrypted(folder));
    }
}
