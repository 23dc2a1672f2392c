package datapunk.lake.acceptance.upgrading;

import datapunk.lake.acceptance.support.ApiAccount;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What this version stores if it is given the files and removals of each recording; see {@code record.sh}. */
final class FreshImport {
    static final Path INPUT = Path.of("../../tools/release/input").toAbsolutePath();

    private FreshImport() {}

    /** Returns {@link #listRecords} by release. Later recordings have more files, so one lake serves for all. */
    static Map<String, List<String>> ofEachRelease(Path data) {
        Map<String, List<String>> records = new HashMap<>();
        try (var lake = LakeUnderTest.fresh(data)) {
            var owner = new ApiAccount(lake, lake.key());
            lake.loadInPlace(INPUT.resolve("Records.json"), INPUT.resolve("mail.mbox"), INPUT.resolve("run.gpx"));
            String deletion = "{'kind':'delete','start':'2019-10-12T10:00:00Z','end':'2019-10-12T10:30:00Z'}";
            MemberLake.json(201, owner.send("POST", "/api/corrections", "{'corrections':[" + deletion + "]}"));
            List.of("f157523d", "cc5c1bc4").forEach(release -> records.put(release, listRecords(lake.database())));

            Path chat = INPUT.resolve("WhatsApp Chat with Mira.txt");
            lake.awaitEnd(lake.client.startImport(List.of(chat), List.of(), Map.of("zone", "Asia/Tokyo")));
            remove(owner, "hide", "surprise");
            remove(owner, "delete", "locker");
            List.of("0fbe4160", "16f13d96").forEach(release -> records.put(release, listRecords(lake.database())));

            lake.loadInPlace(INPUT.resolve("statement.ofx"), INPUT.resolve("booking.eml"));
            records.put("bcda5528", listRecords(lake.database()));
        }
        return records;
    }

    private static void remove(ApiAccount owner, String action, String word) {
        String id = owner.get("/api/entries?from=2019-10-12&to=2019-10-15&kind=chat").getJsonArray("entries").stream()
                .map(JsonObject.class::cast)
                .filter(entry -> entry.encode().contains(word))
                .findFirst()
                .orElseThrow()
                .getString("id");
        MemberLake.json(200, owner.send("POST", "/api/items/" + action, "{'ids':['" + id + "']}"));
    }

    /** Every column of the imported records, and the versions that have read them. */
    static List<String> listRecords(TestDatabase database) {
        return database.queryText("""
                        select string_agg(line, chr(10) order by line) from (
                            select 'item ' || to_jsonb(i)::text from item i
                            union all select 'hidden ' || to_jsonb(h)::text from hidden_item h
                            union all select 'series ' || to_jsonb(s)::text from series s where stream in (select stream from support u
                                join reading r on r.id = u.reading_id)
                            union all select 'points ' || to_jsonb(b)::text from block b where stream in (select stream from support u
                                join reading r on r.id = u.reading_id)
                            union all select concat_ws(' ', 'reading', format, reader_version, observations) from reading
                        ) lines(line)""").lines().toList();
    }
}
