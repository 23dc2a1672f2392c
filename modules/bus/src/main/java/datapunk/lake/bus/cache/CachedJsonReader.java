package datapunk.lake.bus.cache;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.UnreadBody;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Reads query results through the cache for one request, within the memory for results. Calls block. */
public final class CachedJsonReader {
    /** One string can hold a table of the whole timeline. The memory for results is its limit. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /** Parsed JSON takes about this many times the memory of its text. */
    private static final long PARSED_SIZE = 4;

    private final Bus bus;
    private final RequestScope request;
    private final long generation;

    /** Holds the memory of the last response. It is given up before the next query, which may have to wait. */
    private RequestScope parsed = RequestScope.NONE;

    /** No result is older than the generation, which may be 0. */
    public CachedJsonReader(Bus bus, RequestScope request, long generation) {
        this.bus = bus;
        this.request = request;
        this.generation = generation;
    }

    /** Returns the whole result, whatever the caller may read. */
    public JsonObject read(Question question) {
        return read(question, generation);
    }

    /** Returns a result that is also no older than another generation. */
    public JsonObject read(Question question, long since) {
        parsed.close();
        parsed = request.openChild();
        try (UnreadBody body = load(new AskSince(question, Math.max(generation, since)))) {
            bus.results().run(question.owner(), parsed, memory -> {
                memory.add(PARSED_SIZE * body.size());
                return body;
            });
            return (JsonObject) JacksonCodec.fromParser(JSON.createParser(body), Object.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Throws the fault {@link RequestScope#CANCELLED} if the request has ended. */
    public void requireOpen() {
        request.requireOpen();
    }

    private UnreadBody load(AskSince question) {
        RequestScope scope = request.openChild();
        Answer answer = bus.ask(CacheApi.ANSWER, question, scope).await().answer();
        return bus.results().hold(answer.body(), scope);
    }
}
