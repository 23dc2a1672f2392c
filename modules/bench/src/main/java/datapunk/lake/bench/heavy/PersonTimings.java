package datapunk.lake.bench.heavy;

import datapunk.lake.bench.ChatExports;
import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

/** Times the page of the busiest person: the most frequent sender, linked to the longest chat and to a photo tag. */
public record PersonTimings(LakeProcess lake) {
    private static final int WARM_UP = 30;
    private static final int RUNS = 40;
    private static final String CHAT = "whatsapp:" + ChatExports.LONGEST;
    private static final String FRIEND = "person2@example.org";

    /** The requests of a page, in the order in which the browser sends them. */
    private interface Requests {
        CompletableFuture<Void> send();
    }

    /** Returns 95th percentiles in milliseconds, and the number of the person's records. Undoes its edits. */
    public JsonObject measure() throws IOException, InterruptedException {
        String id =
                lake.json("/api/people/person1@example.org/aliases", lake.key()).getString("id");
        String history = "/api/people/" + id + "/history";
        String records = "/api/search?sort=newest&person=" + id;
        Requests page = () -> CompletableFuture.allOf(
                get(records + "&kind=message,chat,call,event,media&limit=100"),
                get(history)
                        .thenCompose(_ -> get("/api/people/" + id + "?limit=1"))
                        .thenCompose(_ -> CompletableFuture.allOf(
                                get(records + "&kind=media&limit=8"), get("/api/chats?limit=5&person=" + id))));
        String chat = link(id, CHAT);
        String photos = link(id, "photos:Maja");
        JsonObject result = new JsonObject()
                .put("person_records", lake.json(history, lake.key()).getInteger("records"))
                .put("person_edited_ms", time(page, true))
                .put("person_ms", time(page, false))
                .put("person_words_ms", time(() -> get("/api/search?sort=newest&limit=100&q=%22Friend+0%22"), false))
                .put("people_ms", time(() -> get("/api/people?sort=recent"), false));
        undo(photos);
        undo(chat);
        return result;
    }

    /** Links another frequent sender to the longest chat, unless a former run has done so, and returns the ID. */
    String linkFriend() throws IOException, InterruptedException {
        if (!lake.json("/api/people/" + FRIEND + "/aliases", lake.key())
                .encode()
                .contains(CHAT)) {
            link(FRIEND, CHAT);
        }
        return FRIEND;
    }

    /** An edit before a run makes the server assign all aliases again. */
    private long time(Requests requests, boolean isAfterEdit) throws IOException, InterruptedException {
        double[] seconds = new double[WARM_UP + RUNS];
        for (int run = 0; run < seconds.length; run++) {
            String edit = isAfterEdit ? link("me", "own" + run + "@example.org") : "";
            long start = System.nanoTime();
            requests.send().join();
            seconds[run] = (System.nanoTime() - start) / 1e9;
            if (isAfterEdit) {
                undo(edit);
            }
        }
        Arrays.sort(seconds, WARM_UP, seconds.length);
        return Math.round(1000 * seconds[WARM_UP + Math.ceilDiv(95 * RUNS, 100) - 1]);
    }

    private CompletableFuture<Void> get(String path) {
        return lake.ask("GET", path, "").thenAccept(PersonTimings::requireSuccess);
    }

    private String link(String person, String other) throws IOException, InterruptedException {
        var edit = JsonObject.of("kind", "link-person", "person", person, "other", other);
        return lake.post("/api/corrections", JsonObject.of("corrections", JsonArray.of(edit)))
                .getJsonArray("ids")
                .getString(0);
    }

    private void undo(String edit) {
        requireSuccess(lake.ask("DELETE", "/api/corrections/" + edit, "").join());
    }

    private static void requireSuccess(HttpResponse<byte[]> response) {
        if (response.statusCode() / 100 != 2) {
            throw new IllegalStateException(
                    response.uri().getPath() + " failed with status " + response.statusCode() + ".");
        }
    }
}
