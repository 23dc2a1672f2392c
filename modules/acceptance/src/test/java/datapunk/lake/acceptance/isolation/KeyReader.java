package datapunk.lake.acceptance.isolation;

import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads an account with API keys, and its rows for comparison. */
record KeyReader(LakeUnderTest lake) {
    /** The distinct values of an expression in the account's rows. */
    List<String> select(String value, String from) {
        return new JsonArray(lake.database()
                        .queryText(
                                "select coalesce(json_agg(distinct %1$s) filter (where %1$s is not null), '[]') from %2$s where shard_key = %3$d"
                                        .formatted(value, from, lake.readAccountId())))
                .stream().map(String::valueOf).toList();
    }

    String createKey(List<String> groups) {
        String request =
                JsonObject.of("name", groups.getFirst(), "kinds", groups).encode();
        return MemberLake.json(201, new MemberLake(lake).send(lake.key(), "POST", "/api/keys", request))
                .getString("key");
    }

    JsonObject call(String key, String tool, JsonObject arguments) {
        var call = JsonObject.of(
                "jsonrpc",
                "2.0",
                "id",
                1,
                "method",
                "tools/call",
                "params",
                JsonObject.of("name", tool, "arguments", arguments));
        JsonObject result = MemberLake.json(200, new MemberLake(lake).send(key, "POST", "/mcp", call.encode()))
                .getJsonObject("result");
        assertFalse(result.getBoolean("isError", false), result::encode);
        return new JsonObject(result.getJsonArray("content").getJsonObject(0).getString("text"));
    }

    /** Every search result with its whole text, and every day that has an item. */
    String readEverything(String key) {
        List<JsonObject> responses = new ArrayList<>();
        JsonObject search = JsonObject.of(
                "kinds", Stream.of(KindGroup.values()).map(KindGroup::code).toList(), "limit", 50, "sort", "newest");
        do {
            JsonObject page = call(key, "search", search);
            responses.add(page);
            for (Object hit : page.getJsonArray("results")) {
                responses.add(call(key, "get_record", JsonObject.of("id", ((JsonObject) hit).getString("id"))));
            }
            search.put("cursor", page.getString("next_cursor"));
        } while (search.getString("cursor") != null);
        for (String day : select("to_char(t at time zone 'UTC', 'YYYY-MM-DD')", "item")) {
            responses.add(call(key, "get_day", JsonObject.of("date", day, "limit", 200)));
        }
        return responses.toString();
    }
}
