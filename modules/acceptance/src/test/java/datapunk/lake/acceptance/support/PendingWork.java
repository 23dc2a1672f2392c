package datapunk.lake.acceptance.support;

import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a lake still has to do for one account. A new kind of background work belongs here.
 *
 * @param get requests a path with the account's key
 */
public record PendingWork(TestDatabase database, int account, Function<String, JsonObject> get) {
    /** Waits until nothing is left. */
    public void settle() {
        try {
            Await.valueWithBackoff(
                    "the background work is done",
                    () -> Optional.of(findPending()).filter(String::isEmpty));
        } catch (AssertionError e) {
            throw new AssertionError("Account " + account + " still has background work: " + findPending(), e);
        }
    }

    /** Names work that is left, or returns an empty text. */
    public String findPending() {
        String backlog = readBacklog();
        if (backlog.contains("live")) {
            var _ = get.apply("/api/summary"); // A query starts the compaction of live data.
        }
        if (!backlog.isEmpty()) {
            return backlog;
        }
        JsonObject outdated = get.apply("/api/imports/rereadable");
        if (outdated.getBoolean("keysWait") || outdated.encode().contains("\"automatic\":true")) {
            return "re-reads " + outdated;
        }
        if (get.apply("/api/mail/labels").getBoolean("indexing")) {
            return "mail";
        }
        JsonObject media = get.apply("/api/media/status");
        if (media.getBoolean("locating")
                || media.getLong("thumbnailsPending") + media.getLong("unsavedUploads") + media.getLong("uncopiedFiles")
                        > 0
                || !media.getJsonObject("copy").getString("state").equals("none")) {
            return "media " + media;
        }
        // One kind of work may have caused another meanwhile.
        return get.apply("/api/search/status").getLong("pending") > 0 ? "search" : readBacklog();
    }

    /** Lists the kinds of work that the database shows to be left. A derivation that is due later is brought forward. */
    public String readBacklog() {
        return database.queryText("""
                with asked as (select %d as shard_key),
                     hurried as (update timeline set due = now() where shard_key in (table asked) and due > now())
                select coalesce(string_agg(kind, ','), '') from (
                select 'live' from tail natural join asked
                union select 'map' from pending natural join asked
                union select 'timeline' from timeline natural join asked where due is not null
                union select 'originals' from original_lock natural join asked where deleting
                union select 'rewrites' from upload_rewrite natural join asked where state = 'waiting' and problem is null
                union select 'originals' from import i natural join asked, jsonb_array_elements(i.given) g
                    where i.dropped <> '{}' and original_key(g) = any (i.dropped)
                union select 'imports' from import natural join asked
                      where status in ('queued', 'running', 'waiting') and (cancelled or not paused)
                union select 'consumers' from consumer c natural join asked
                      where name <> 'map' and gen < (select max(gen) from day_change d where d.shard_key = c.shard_key)
                union select 'documents' from document_text d natural join asked
                      where (state = 'PENDING' or document_outdated(extraction, type, state))
                        and exists (select from item_shown(d.shard_key, d.stream, d.t, d.item))
                union select 'media' from media_source natural join asked where dirty
                union select 'media' from day_change d natural join asked
                      join stream s on s.shard_key = d.shard_key and s.id = d.stream and s.feed in ('media', 'mail', 'document')
                      where d.gen > coalesce((select gen from media_state m where m.shard_key = d.shard_key), 0)
                ) as work (kind)
                """.formatted(account));
    }
}
