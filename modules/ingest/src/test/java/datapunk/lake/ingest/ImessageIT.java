package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.ingest.source.WalkFunction;
import datapunk.lake.testkit.TestDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integrity")
final class ImessageIT {
    private static final String SHOWN = "select string_agg(body, ',' order by t) from current_item";
    private static final String BODIES = "select string_agg(distinct body, ',') from current_item";

    @Test
    void copiesFromTwoDevicesAndALateLogShowEachMessageOnce(@TempDir Path folder) throws Exception {
        TestDatabase database = RealLake.newDatabase();
        FormatReaders readers = FormatReaders.standard();
        Path mac = folder.resolve("chat.db");
        Path log = folder.resolve("chat.db-wal");
        Path phone = folder.resolve("sms.db");
        try (var lake = new RealLake(database, readers, Clock.systemUTC(), WalkFunction.of(readers));
                Connection connection = DriverManager.getConnection("jdbc:sqlite:" + mac);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("""
                    create table handle (id);
                    create table message (guid, text, date, date_edited, is_from_me);
                    insert into message values ('A', 'Hello', 700000000, 0, 1), ('B', 'Lunch?', 700000060, 0, 1)""");
            Files.copy(mac, phone);
            statement.executeUpdate("""
                    update message set date = date + 1;
                    pragma journal_mode = wal;
                    update message set text = 'Dinner?', date_edited = 700000090 where guid = 'B';
                    insert into message values ('C', 'Yes', 700000120, 0, 0)""");

            assertEquals(Ledger.Status.FAILED, lake.load(log).status());
            lake.load(mac, log);
            assertEquals("Hello,Dinner?,Yes", database.queryText(SHOWN));
            UUID hello = UUID.fromString(database.queryText("select id from item where body = 'Hello'"));
            var selection = new RemovalApi.Selection(
                    RealLake.OWNER, List.of(new ItemId(1_678_307_201_000L, hello)), ZoneId.of("UTC"));
            lake.ask(RemovalApi.DELETE, new RemovalApi.Delete(selection, OriginalsPolicy.KEEP, false, false));
            lake.load(phone);
            assertEquals("Dinner?,Yes", database.queryText(SHOWN));
        }
    }

    @Test
    void joiningGroupsNeitherRestoresNorRemovesMessages(@TempDir Path folder) throws Exception {
        TestDatabase database = RealLake.newDatabase();
        FormatReaders readers = FormatReaders.standard();
        Function<String, RemovalApi.Selection> conversationOf = body -> new RemovalApi.Selection(
                RealLake.OWNER,
                List.of(new ItemId(
                        ItemId.NO_TIME,
                        UUID.fromString(
                                database.queryText("select parent from current_item where body = '" + body + "'")))),
                ZoneId.of("UTC"));
        Path file = folder.resolve("chat.db");
        try (var lake = new RealLake(database, readers, Clock.systemUTC(), WalkFunction.of(readers));
                Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            // There are three pairs of groups with the same member, and each group has one message.
            statement.executeUpdate("""
                    create table handle as select column1 as id from (values ('a@x.org'), ('b@x.org'), ('c@x.org'));
                    create table chat as select column1 as chat_identifier, 43 as style, 'SMS' as service_name
                    from (values ('a1'), ('a2'), ('b1'), ('b2'), ('c1'), ('c2'));
                    create table chat_handle_join as select rowid as chat_id, (rowid + 1) / 2 as handle_id from chat;
                    create table chat_message_join as select rowid as chat_id, rowid as message_id from chat;
                    create table message as
                    select chat_identifier as guid, chat_identifier as text, 700000000 + rowid as date, 1 as is_from_me from chat""");
            lake.load(file);
            lake.ask(
                    RemovalApi.DELETE,
                    new RemovalApi.Delete(conversationOf.apply("a1"), OriginalsPolicy.KEEP, false, false));
            lake.ask(RemovalApi.HIDE, conversationOf.apply("b2"));

            statement.executeUpdate("""
                    update chat set service_name = 'RCS' where rowid % 2 = 0;
                    update message set date = date + 60 where guid = 'c2'""");
            lake.load(file);
            assertEquals("a2,b1,c1,c2", database.queryText(BODIES));
            assertEquals("3", database.queryText("select count(distinct parent) from current_item"));

            lake.ask(
                    RemovalApi.DELETE,
                    new RemovalApi.Delete(conversationOf.apply("c2"), OriginalsPolicy.KEEP, false, false));
            statement.executeUpdate(
                    "delete from chat where chat_identifier = 'c1'; delete from message where guid = 'c1'");
            lake.load(file);
            assertEquals("a2,b1", database.queryText(BODIES));
        }
    }
}
