package datapunk.lake.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.bus.Seen;
import datapunk.lake.bus.alerts.AlertApi;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreWriteApi;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Alerts about real imports and the consumers of their changes. */
class ImportAlertsIT extends AlertTestCase {
    private static final String CALENDAR = """
            BEGIN:VCALENDAR
            VERSION:2.0
            BEGIN:VEVENT
            UID:dentist
            DTSTART:20230501T100000Z
            SUMMARY:Dentist
            END:VEVENT
            END:VCALENDAR
            """;

    @AutoClose
    private LakeProcess lake;

    @BeforeEach
    void start() throws IOException {
        lake = process("a").withIngest().withAlerts(inbox.webhook());
    }

    @Test
    void aFailedImportResolvesWhenItIsRepeatedUndoneOrOld() throws IOException {
        UUID repeated = failImport(lake, "private-name.gpx");
        assertEquals(
                repeated.toString(),
                lake.check().getFirst().parameters().texts().get("import"));
        load(lake, "other.gpx", gpx(2, 0), Ledger.Status.DONE);
        assertEquals(List.of("An import has failed"), lake.titles());
        load(lake, "private-name.gpx", gpx(3, 0), Ledger.Status.DONE);
        assertEquals(List.of(), lake.titles());
        assertEquals(List.of("firing import-failed", "resolved import-failed"), inbox.received(lake));
        assertFalse(inbox.posts.getFirst().body().contains("private-name"));

        UUID undone = failImport(lake, "undone.gpx");
        failImport(lake, "left.gpx");
        assertEquals(2, lake.check().size());
        lake.ask(IngestApi.UNDO, new IngestApi.UndoImport(LakeProcess.OWNER, undone));
        assertEquals(1, lake.titlesAfter(Duration.ofDays(6)).size());
        assertEquals(List.of(), lake.titlesAfter(Duration.ofDays(2)));

        lake.titlesAfter(Duration.ofDays(31));
        assertEquals(List.of(), lake.overview().alerts(), "the history is pruned");
    }

    @Test
    void oneReminderCoversTheExportsOfADayUntilNewerOnesArrive() throws IOException, SQLException {
        load(lake, "Records.json", records(2023), Ledger.Status.DONE);
        load(lake, "private.ics", CALENDAR, Ledger.Status.DONE);
        load(lake, "track.gpx", gpx(3, 0), Ledger.Status.DONE);
        execute("update import set finished = now() - interval '88 days'");
        assertEquals(List.of(), lake.titles());

        assertEquals(List.of("New exports of 2 sources are due"), lake.titlesAfter(Duration.ofDays(4)));
        assertEquals(
                "appointments, google.timeline",
                lake.check().getFirst().parameters().texts().get("sources"));

        load(lake, "Records.json", records(2020), Ledger.Status.DONE);
        assertEquals(List.of("New exports of 2 sources are due"), lake.titles(), "an older export refreshes nothing");

        load(lake, "Records.json", records(2024), Ledger.Status.DONE);
        assertEquals(List.of("A new export of Appointments is due"), lake.titles());
        assertEquals(List.of("firing export-due"), inbox.received(lake));
    }

    @Test
    void onlyALakeThatHasHadDataForAWeekIsRemindedOfASecondPlace() throws IOException {
        var single = Metric.of("lake_backup_second_place_missing", 1);
        lake.ask(MonitorApi.REPORT, new Report("backups", MonitorApi.Status.DEGRADED, "", List.of(single)));
        lake.setThreshold("backup-single", 0);
        assertEquals(List.of(), lake.titles(), "an empty lake has nothing to lose");

        lake.setThreshold("backup-single", 7);
        load(lake, "track.gpx", gpx(3, 0), Ledger.Status.DONE);
        assertEquals(List.of(), lake.titlesAfter(Duration.ofDays(6)));
        assertEquals(List.of("Your data is on one disk only"), lake.titlesAfter(Duration.ofDays(2)));
    }

    private static String records(int year) {
        return """
                {"locations":[{"latitudeE7":556700000,"longitudeE7":125700000,"timestamp":"%d-05-01T10:00:00Z"}]}
                """.formatted(year);
    }

    @Test
    void manyFailedImportsRaiseFiveAlertsAnHour() throws IOException, SQLException {
        for (int i = 0; i < 7; i++) {
            failImport(lake, i + ".gpx");
        }
        execute("update import set finished = date_trunc('hour', now())");
        assertEquals(5, lake.check().size());
    }

    @Test
    void rejectsFireByShareAndNumberAndFollowTheRule() throws IOException {
        load(lake, "few.gpx", gpx(1, 19), Ledger.Status.DONE);
        load(lake, "tenth.gpx", gpx(180, 20), Ledger.Status.DONE);
        assertEquals(List.of(), lake.titles());

        lake.setThreshold("import-rejects", 10);
        assertEquals(
                "20 of 200 records were rejected.",
                lake.check().getFirst().text().detail());

        var off = lake.ask(
                AlertApi.CHANGE_RULE,
                new AlertApi.ChangeRule("import-rejects", Optional.of(false), Optional.empty(), Seen.NOTHING));
        assertEquals(10, off.threshold());
        assertEquals(List.of(), lake.titles());
        assertEquals(List.of("firing import-rejects", "resolved import-rejects"), inbox.received(lake));
    }

    @Test
    void aClockThatIsSetBackDoesNotPostponeAnAlert() throws IOException, SQLException {
        clock.advance(Duration.ofDays(1));
        try (Connection blocker = database.connect();
                var statement = blocker.createStatement()) {
            blocker.setAutoCommit(false);
            statement.execute("lock table block in exclusive mode");
            startImport(lake, "run.gpx", gpx(5, 0));
            LakeProcess.await("the import waits for the lock", this::isBlocked);

            assertEquals(List.of(), lake.titlesAfter(Duration.ofDays(-1)));
            assertEquals(List.of("An import is stuck"), lake.titlesAfter(Duration.ofMinutes(31)));
        }
    }

    @Test
    void anImportThatCannotCommitIsStuckUnlessTheMachineWasAsleep() throws IOException, SQLException {
        UUID id;
        try (Connection blocker = database.connect();
                var statement = blocker.createStatement()) {
            blocker.setAutoCommit(false);
            statement.execute("lock table block in exclusive mode");
            id = startImport(lake, "run.gpx", gpx(5, 0));
            LakeProcess.await("the import waits for the lock", this::isBlocked);

            assertEquals(List.of(), lake.titlesAfter(Duration.ofDays(20)));
            assertEquals(List.of(), lake.titlesAfter(Duration.ofMinutes(29)));
            assertEquals(List.of("An import is stuck"), lake.titlesAfter(Duration.ofMinutes(1)));
            lake.stopLast();
            assertEquals(
                    List.of("An import is stuck"),
                    lake.withAlerts(inbox.webhook()).titles(),
                    "after a restart");
        }
        assertEquals(Ledger.Status.DONE, awaitEnd(lake, id));
        assertEquals(List.of(), lake.titles());
        assertEquals(List.of("firing import-stuck", "resolved import-stuck"), inbox.received(lake));
    }

    private boolean isBlocked() {
        try (Connection connection = database.connect();
                var statement = connection.createStatement();
                var rows = statement.executeQuery(
                        "select from pg_locks where not granted and relation = 'block'::regclass")) {
            return rows.next();
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    @ParameterizedTest
    @CsvSource({"pyramid,map", "device_day,timeline"})
    void aConsumerThatFailsLagsUntilItCatchesUp(String table, String consumer) throws IOException, SQLException {
        execute("alter table " + table + " add constraint broken check (false) not valid");
        load(lake, "run.gpx", gpx(30, 0), Ledger.Status.DONE);
        assertEquals(List.of(), lake.titlesAfter(Duration.ofMinutes(59)));
        assertEquals(List.of("Derived data is out of date: " + consumer), lake.titlesAfter(Duration.ofMinutes(1)));

        execute("alter table " + table + " drop constraint broken");
        lake.ask(StoreWriteApi.UPDATE_INDEX, new StoreWriteApi.UpdateIndex(LakeProcess.OWNER, true));
        assertEquals(List.of(), lake.titles());
    }
}
