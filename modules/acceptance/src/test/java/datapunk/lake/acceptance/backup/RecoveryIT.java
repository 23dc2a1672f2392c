package datapunk.lake.acceptance.backup;

import static datapunk.lake.acceptance.support.RecoveryProbe.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ArchivingLake;
import datapunk.lake.acceptance.support.RecoveryProbe;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Point-in-time recovery of the managed PostgreSQL. {@link RecoveryCasesIT} has the slow cases. */
@Tag("integrity")
class RecoveryIT {
    @TempDir
    Path folder;

    @Test
    void everythingAcknowledgedBeforeTheTimeIsRecoveredAndNothingAfterIt() throws Exception {
        try (var lake = new ArchivingLake(folder.resolve("Zoë's \"lake\" 100%f"), folder.resolve("it's $HOME %p"))) {
            lake.forgetKey();
            RecoveryProbe before = lake.up();
            String key = before.device("Phone");
            String tulips = before.email(folder, "tulips");
            before.email(folder, "lilies");
            assertWaitsForTheKey(lake, before);
            lake.confirmKey();
            before.awaitRecoverable();
            IntStream.range(0, 20).forEach(number -> before.send(key, number));
            Instant time = Instant.now();
            IntStream.range(20, 40).forEach(number -> before.send(key, number));
            before.email(folder, "roses");
            try (var client = before.client()) {
                client.undo(tulips);
            }
            assertEquals(numbers(40), before.points());
            assertEquals(40, points(before));
            assertEquals(Set.of("lilies", "roses"), Set.copyOf(before.emails()));
            lake.stop();
            assertEncrypted(lake);
            assertTrue(Stream.of(lake.archive.toFile().list()).anyMatch(name -> name.startsWith("removals-")));

            refused(lake.tryRestore("2001-02-03T04:05Z"), "before the oldest base backup", " to now");
            JsonObject result = lake.restore(time);
            assertEquals(time.truncatedTo(ChronoUnit.MICROS), Instant.parse(result.getString("target")));
            assertTrue(Instant.parse(result.getString("lastCommit")).isBefore(time));
            assertTrue(Files.exists(Path.of(result.getString("aside"), "data", "PG_VERSION")));

            RecoveryProbe after = lake.up();
            assertEquals(numbers(20), after.points());
            assertEquals(20, points(after));
            assertEquals(List.of("lilies"), after.emails(), "the undo holds");
            after.send(key, 20);
            assertEquals(numbers(21), after.points());
        }
    }

    private static void assertWaitsForTheKey(ArchivingLake lake, RecoveryProbe api) throws IOException {
        api.awaitArchive("degraded", "--confirm-key");
        TestDatabase database = lake.database();
        String segment = database.queryText("select pg_walfile_name(pg_switch_wal())");
        Await.until(
                "WAL does not pile up",
                () -> segment.equals(database.queryText("select last_archived_wal from pg_stat_archiver")));
        assertEquals(List.of(), List.of(lake.archive.toFile().list()));
    }

    private static void assertEncrypted(ArchivingLake lake) throws IOException {
        try (Stream<Path> all = Files.walk(lake.archive)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                try (InputStream in = Files.newInputStream(file)) {
                    // pgBackRest's format is that of OpenSSL. The removal log begins with OpenPGP's session key.
                    String start = file.toString().endsWith(".gpg") ? "[\\x8c\\xc3].*" : "Salted__";
                    assertTrue(
                            new String(in.readNBytes(8), StandardCharsets.ISO_8859_1).matches("(?s)" + start),
                            file::toString);
                }
            }
        }
        assertEquals(
                PosixFilePermissions.fromString("rw-------"),
                Files.getPosixFilePermissions(lake.server().resolve("pgbackrest.conf")));
        for (String file : List.of("parameters", "server.log")) {
            assertFalse(Files.readString(lake.server().resolve(file)).contains(lake.key.text()), file);
        }
    }

    private static List<Integer> numbers(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    /** From the summary, which is cached. */
    private static long points(RecoveryProbe lake) {
        return new JsonObject(lake.get("/api/summary")).getLong("fixes");
    }
}
