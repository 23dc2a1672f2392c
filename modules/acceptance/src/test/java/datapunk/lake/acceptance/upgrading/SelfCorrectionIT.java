package datapunk.lake.acceptance.upgrading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ApiAccount;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.testkit.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a member's key reads after a start with stricter rules, although nobody runs a command. */
@Tag("integrity")
class SelfCorrectionIT {
    private static final String SECRET = "Tr0ub4dor-3";

    @Test
    void aKeyGetsNeitherASecretNorADocumentThatMayBeOfAnotherKind(@TempDir Path folder) throws IOException {
        TestDatabase database = LakeUnderTest.newDatabase();
        Path data = folder.resolve("data");
        Path note = Files.writeString(folder.resolve("shed.txt"), "The shed has a lock. password: " + SECRET);
        Path unread = Files.writeString(folder.resolve("ledger.txt"), "Paid for the shed: 480 euros.");
        String token;
        String key;
        try (var lake = LakeUnderTest.withSettings(database, data, Map.of("LAKE_SECRETS_MASK", "false"))) {
            lake.switchToNewAccount();
            token = lake.key();
            new LakeHttp(lake).upload(new LakeHttp.Upload(note));
            lake.settle();
            key = new ApiAccount(lake, token).createKey(List.of("documents")).secret();
            assertTrue(
                    new ApiAccount(lake, key).get("/api/search?q=shed").encode().contains(SECRET));
        }

        try (var lake = LakeUnderTest.over(database, data)) {
            var assistant = new ApiAccount(lake, key);
            var first = assistant.send("GET", "/api/search?q=shed", "");
            assertFalse(first.body().contains(SECRET), first::body);
            if (first.statusCode() != 200) {
                assertEquals("data-being-corrected", MemberLake.problem(503, first));
            }
            lake.switchTo(token);
            lake.settle();
            assertTrue(assistant.get("/api/search?q=shed").encode().contains("password: •••"));

            String id = new LakeHttp(lake).upload(new LakeHttp.Upload(unread)).getString("id");
            lake.settle();
            database.execute("""
                    update import set status = 'cancelled' where id = '%1$s';
                    update reading set reader_version = 1
                    where id in (select reading_id from import_file where import_id = '%1$s')""".formatted(id));
            assertEquals(List.of("shed.txt"), search(assistant));
            assertEquals(List.of("ledger.txt", "shed.txt"), search(new ApiAccount(lake, token)));

            lake.awaitEnd(lake.client.reread(id, false, List.of()));
            lake.settle();
            assertEquals(List.of("ledger.txt", "shed.txt"), search(assistant));
        }
    }

    private static List<String> search(ApiAccount caller) {
        return ApiAccount.list(caller.get("/api/search?q=shed"), "results", "title").stream()
                .sorted()
                .toList();
    }
}
