package datapunk.lake.acceptance.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A start survives requests that time out, and the launcher repeats a restart that fails until it is stopped. */
@Tag("smoke")
class SlowStartIT {
    /** Runs the launcher's loop with a server that takes the next of its arguments as its fate. */
    private static final String LAUNCHER = """
            say() { :; }
            data=$1
            . "$0"
            shift
            cd "$data" && mkdir run && : >starts
            serve sh -c '
              shift $(wc -l <starts) && echo >>starts
              case $1 in
                crash) rm -f run/* && printf "pid=$$\\nport=8123\\n" >run/$$.properties && exit 137 ;;
                aside) mkdir -p tmp/crashes && : >tmp/crashes/$$.set-aside && rm -f run/* && echo pid=$$ >run/$$.properties && exit 3 ;;
                hang) : >hanging && exec sleep 600 ;;
                serve) rm -f run/* && exit 1 ;;
                *) exit $1 ;;
              esac' server "$@"
            """;

    @TempDir
    Path folder;

    /** A cancelled statement fails with the same error as one that has reached its time limit. */
    @Test
    void aStatementThatTimesOutDoesNotEndTheStart() throws Exception {
        TestDatabase database = LakeUnderTest.newDatabase();
        String cancel = "select count(pg_cancel_backend(pid)) from pg_stat_activity where datname = current_database()"
                + " and wait_event_type = 'Lock' and application_name = 'lake-events'";
        try (var lake = LakeUnderTest.over(database, folder);
                var blocker = database.connect();
                var statement = blocker.createStatement()) {
            lake.close();
            blocker.setAutoCommit(false);
            statement.execute("lock table event_log");
            var started = CompletableFuture.runAsync(lake::start);
            for (int i = 0; i < 2; i++) {
                Await.until(
                        "a statement is cancelled",
                        () -> started.isCompletedExceptionally()
                                || !database.queryText(cancel).equals("0"));
            }
            blocker.commit();
            started.get(Await.GUARD.toSeconds(), TimeUnit.SECONDS);
            assertEquals(0, lake.client.summary().getLong("fixes"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "crash 1 1 0, 4, 0",
        "1 0, 1, 1",
        "crash 143 0, 2, 143",
        "crash serve 0, 2, 1",
        "crash 1 1 1 1 0, 5, 1",
        "crash crash aside crash aside crash 0, 7, 0"
    })
    void onlyAFailedRestartIsRepeated(String fates, int starts, int code) throws Exception {
        Process launcher = launch(fates);
        assertTrue(launcher.waitFor(Await.GUARD));
        assertEquals(code, launcher.exitValue());
        assertEquals(starts, Files.readAllLines(folder.resolve("starts")).size());
    }

    @ParameterizedTest
    @CsvSource({"hang 0, 1, stop", "crash hang 0, 2, stop", "crash hang 0, 2, stop --port 8123"})
    void stopEndsALakeThatDoesNotAnswerYet(String fates, int starts, String command) throws Exception {
        Process launcher = launch(fates);
        try (var program = LakeProgram.withOwnServers(folder)) {
            Await.until("the server is starting", () -> Files.exists(folder.resolve("hanging")));
            LakeProgram.assertPrints(0, "Stopped", program.run(command.split(" ", -1)));
            assertTrue(launcher.waitFor(Await.GUARD));
            assertEquals(starts, Files.readAllLines(folder.resolve("starts")).size());
        } finally {
            launcher.destroy();
        }
    }

    private Process launch(String fates) throws IOException {
        var command = new ProcessBuilder(
                "sh",
                "-euc",
                LAUNCHER,
                Path.of("../app/serve.sh").toAbsolutePath().toString(),
                folder.toString());
        command.command().addAll(List.of(fates.split(" ", -1)));
        return command.start();
    }
}
