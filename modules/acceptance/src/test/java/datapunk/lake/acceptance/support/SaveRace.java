package datapunk.lake.acceptance.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * The outcome of simultaneous edits of one version.
 *
 * @param winner the number of the edit that was saved
 * @param current what all others were told
 */
public record SaveRace(int winner, JsonObject current) {
    /** The number of edits. */
    public static final int SIZE = 6;

    /** Sends all edits at once, and asserts that one is saved and can be repeated, while the others conflict. */
    public static SaveRace run(IntFunction<HttpResponse<String>> save) {
        List<HttpResponse<String>> responses = IntStream.range(0, SIZE)
                .boxed()
                .gather(Gatherers.mapConcurrent(SIZE, save::apply))
                .toList();
        List<HttpResponse<String>> saved = responses.stream()
                .filter(response -> response.statusCode() < 300)
                .toList();
        assertEquals(
                1, saved.size(), () -> responses + " " + responses.getFirst().body());
        List<JsonObject> told = responses.stream()
                .filter(response -> !saved.contains(response))
                .map(response -> MemberLake.json(409, response).getJsonObject("current"))
                .distinct()
                .toList();
        assertEquals(1, told.size(), told::toString);
        int winner = responses.indexOf(saved.getFirst());
        assertTrue(save.apply(winner).statusCode() < 300, "A repeated save is no conflict.");
        return new SaveRace(winner, told.getFirst());
    }
}
