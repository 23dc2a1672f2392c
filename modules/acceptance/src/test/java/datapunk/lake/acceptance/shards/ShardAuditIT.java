package datapunk.lake.acceptance.shards;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.AuditEntries;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.ShardedLakes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integrity")
class ShardAuditIT {
    @Test
    @Tag("slow")
    void aMembersLogIsOnItsShardAndMovesWithIt(@TempDir Path folder) {
        try (var lakes = new ShardedLakes(folder, "eu")) {
            var main = new MemberLake(lakes.coordinator());
            lakes.placeOn("eu");
            MemberLake.Member anna = lakes.addSignedIn("Anna");
            String key = json(
                            201,
                            main.send(
                                    anna.token(), "POST", "/api/keys", "{\"name\": \"Trial\", \"kinds\": [\"mail\"]}"))
                    .getString("key");
            lakes.get("eu").database().execute("update api_key set expires = now()");
            assertEquals("api-key-expired", problem(401, main.send(key, "POST", "/mcp", "{}")));
            assertEquals(List.of("api-key-created Trial by member"), AuditEntries.read(main, anna.token(), "access"));

            lakes.move(anna.id(), "main");
            assertEquals(
                    List.of(
                            "account-invited by administrator",
                            "sign-in invitation by member",
                            "api-key-created Trial by member",
                            "account-moved by administrator"),
                    AuditEntries.read(main, anna.token(), ""));
            assertEquals(
                    List.of(
                            "shard-added eu by administrator",
                            "shard-strategy-changed range by administrator",
                            "account-added Anna by administrator",
                            "moves-queued Anna main by administrator"),
                    AuditEntries.read(main, lakes.coordinator().token(), "administration"));
        }
    }
}
