package datapunk.lake.mcp.ask;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.mcp.chat.Completion.ToolCall;
import datapunk.lake.model.Owner;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TranscriptTest {
    private static JsonObject createList(int items, String text) {
        List<JsonObject> all = IntStream.range(0, items)
                .mapToObj(i -> JsonObject.of("n", i, "title", text))
                .toList();
        return JsonObject.of("total_items", 500, "items", new JsonArray(all));
    }

    private static Transcript createTranscript(List<AskRequest.Turn> history) {
        var request = new AskRequest(Owner.ADMINISTRATOR, "And then?", history, ZoneOffset.UTC);
        return new Transcript("rule ".repeat(3_500), List.of(), request, 8_192);
    }

    @Test
    void tokensAreEstimatedAsDocumented() {
        assertEquals(7, TokenEstimate.count("\"nights\": 12"));
    }

    @Test
    void aShortenedListContinuesWhereItEnds() {
        JsonObject whole = createList(60, "A walk").put("next_offset", 100);
        assertSame(whole, ResultFitter.fit(whole, 40, 5_000));
        JsonObject part = ResultFitter.fit(whole, 40, 300);
        int kept = part.getJsonArray("items").size();
        assertTrue(kept > 10 && part.getBoolean("shortened"), part::encode);
        assertEquals(40 + kept, part.getInteger("next_offset"));
        assertEquals(60, whole.getJsonArray("items").size());
    }

    @Test
    void theLatestTurnsAreKeptWithoutTheirCitations() {
        List<AskRequest.Turn> history = List.of(
                new AskRequest.Turn("Old?", "word ".repeat(1_500)), new AskRequest.Turn("Where?", "Tokyo [1][?]."));
        List<String> contents = createTranscript(history).listMessages("").stream()
                .skip(1)
                .map(message -> message.getString("content"))
                .toList();
        assertEquals(List.of("Where?", "Tokyo.", "And then?"), contents);
        assertEquals(4, createTranscript(history.subList(0, 1)).listMessages("").size());
    }

    @Test
    void anyResultsFitIntoTheContextAndEachCallHasOne() {
        var random = new Random(1);
        List<String> words = List.of("word ", "2019 ", "🍜", "\"\n", "日本");
        for (int run = 0; run < 40; run++) {
            Transcript transcript =
                    createTranscript(List.of(new AskRequest.Turn("A?", "b ".repeat(1 + random.nextInt(3_000)))));
            int calls = 1 + random.nextInt(StepRunner.MAX_CALLS);
            for (int i = 0; i < calls; i++) {
                String text = words.get(random.nextInt(words.size())).repeat(random.nextInt(300));
                JsonObject result =
                        ResultFitter.fit(createList(random.nextInt(30), text), 0, transcript.findResultLimit());
                var call = new ToolCall("c" + i, "search", Optional.of(new JsonObject()));
                transcript.add(List.of(new Transcript.Exchange(call, result, 0)));
            }
            List<JsonObject> messages = transcript.listMessages("");
            assertTrue(transcript.estimate(messages) <= 7_250, "run " + run);
            assertEquals(
                    calls,
                    messages.stream()
                            .filter(message -> message.getString("role").equals("tool"))
                            .filter(message -> new JsonObject(message.getString("content")).containsKey("items"))
                            .count());
        }
    }
}
