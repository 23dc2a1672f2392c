package datapunk.lake.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.alerts.notify.NtfyReceiver;
import datapunk.lake.bus.alerts.AlertApi;
import datapunk.lake.bus.alerts.AlertView.State;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.testkit.BreakingProxy;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each notification is sent once, whatever processes run, restart or fail. */
@Tag("integrity")
class OnceIT extends AlertTestCase {
    @Test
    void processesThatCheckAtTheSameTimeNotifyEachReceiverOnce() throws IOException {
        try (var ntfy = new Inbox();
                var a = process("a").withIngest().withAlerts(inbox.webhook());
                var b = process("b")
                        .withAlerts(inbox.webhook(), NtfyReceiver.Config.parse(ntfy.url(), Optional.empty()))) {
            for (int i = 1; i <= 4; i++) {
                UUID id = failImport(a, i + ".gpx");
                checkTogether(a, b);
                assertEquals(1, b.check().size());
                a.ask(IngestApi.UNDO, new IngestApi.UndoImport(LakeProcess.OWNER, id));
                checkTogether(a, b);
                b.check();
                assertEquals(2 * i, inbox.received(a, b).size());
                assertEquals(2 * i, ntfy.posts.size(), "only one process has this receiver");
            }
            assertEquals(
                    8,
                    inbox.posts.stream()
                            .map(post -> post.headers().get("webhook-id"))
                            .distinct()
                            .count());
        }
    }

    private static void checkTogether(LakeProcess... processes) {
        Future.all(Stream.of(processes)
                        .map(one -> one.bus.ask(AlertApi.CHECK, new AlertApi.CheckNow()))
                        .toList())
                .await();
    }

    @Test
    void aRestartRepeatsNothingAndSendsWhatWasWaiting() throws IOException {
        try (var lake = process("a").withIngest().withAlerts(inbox.webhook())) {
            failImport(lake, "first.gpx");
            lake.check();
            assertEquals(1, inbox.received(lake).size());
            inbox.status = 503;
            failImport(lake, "second.gpx");
            lake.check();
            LakeProcess.await("the receiver has refused", () -> inbox.attempts.get() > 1);
        }
        inbox.status = 204;
        try (var lake = process("a").withAlerts(inbox.webhook())) {
            assertEquals(2, lake.check().size());
            assertEquals(List.of("firing import-failed", "firing import-failed"), inbox.received(lake));
        }
    }

    @Test
    void aSilenceEndsWithOneReminderAndADismissalWithNone() throws IOException {
        try (var a = process("a").withIngest().withAlerts(inbox.webhook());
                var b = process("b").withAlerts(inbox.webhook())) {
            failImport(a, "run.gpx");
            UUID id = a.check().getFirst().id();
            a.ask(AlertApi.MUTE, new AlertApi.Mute(id, Optional.of(Duration.ofHours(1))));
            assertEquals(State.SILENCED, b.check().getFirst().state());
            assertEquals(1, inbox.received(a, b).size());

            clock.advance(Duration.ofHours(1));
            checkTogether(a, b);
            assertEquals(State.FIRING, b.check().getFirst().state());
            assertEquals(2, inbox.received(a, b).size());

            a.ask(AlertApi.MUTE, new AlertApi.Mute(id, Optional.empty()));
            clock.advance(Duration.ofDays(2));
            assertEquals(State.DISMISSED, b.check().getFirst().state());
            assertEquals(
                    State.FIRING,
                    b.ask(AlertApi.UNMUTE, new AlertApi.Unmute(id)).state());
            checkTogether(a, b);
            assertEquals(2, inbox.received(a, b).size());
        }
    }

    @Test
    @Tag("slow")
    void aDatabaseOutageIsReportedOnceForADataFolderAndEndsUpInTheHistory() throws IOException {
        try (var proxy = new BreakingProxy(database.port())) {
            String url = database.url()
                    .replace(
                            ":" + database.port() + "/",
                            ":" + URI.create(proxy.url()).getPort() + "/");
            try (var first = new LakeProcess(url, folder.resolve("a"), clock).withAlerts(inbox.webhook());
                    var second = new LakeProcess(url, folder.resolve("a"), clock).withAlerts(inbox.webhook())) {
                proxy.breakRequestsAfter(0);
                Stream.of(first, second)
                        .forEach(one -> one.awaitReport("postgres", report -> report.status() == Status.DOWN));
                second.check();
                assertEquals(List.of(), first.titlesAfter(Duration.ofSeconds(45)), "a failover takes this long");
                clock.advance(Duration.ofMinutes(2));
                checkTogether(first, second);
                assertEquals(List.of("firing database-down"), inbox.received(first, second));
                assertFalse(first.overview().current());

                second.stopLast();
                second.withAlerts(inbox.webhook());
                assertEquals(List.of("The database is unreachable from a"), second.titlesAfter(Duration.ofMinutes(5)));

                proxy.repair();
                Stream.of(first, second)
                        .forEach(one -> one.awaitReport("postgres", report -> report.status() == Status.UP));
                checkTogether(first, second);
                assertEquals(List.of("firing database-down", "resolved database-down"), inbox.received(first, second));
                LakeProcess.await(
                        "the history has it",
                        () -> first.check().isEmpty()
                                && first.overview().alerts().size() == 1);
            }
        }
    }
}
