package datapunk.lake.web.export;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.UnreadBody;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreApi;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Reads the pages of a timeline list, and parses one element at a time.
 *
 * @param list the question for the first page
 * @param source answers the question for a page within a scope
 */
public record ListPages(
        Bus bus, Question.Life list, RequestScope request, BiFunction<Question, RequestScope, Future<Answer>> source) {
    private static final JsonFactory JSON =
            JsonFactory.builder().disable(StreamReadFeature.AUTO_CLOSE_SOURCE).build();

    /** Receives the elements in order. */
    public interface Visitor {
        /** Receives the next one. */
        void accept(JsonObject element) throws IOException;
    }

    /** Pages that bypass the cache. */
    public static ListPages fromStore(Bus bus, Question.Life list, RequestScope request) {
        return new ListPages(bus, list, request, (page, scope) -> bus.ask(StoreApi.ANSWER, page, scope));
    }

    /** Loads the page after a cursor, or the first one. The caller closes it. */
    public Future<UnreadBody> load(Optional<String> after) {
        RequestScope scope = request.openChild();
        return source.apply(new Question.Life(list.owner(), list.part(), list.period(), list.limit(), after), scope)
                .map(answer -> bus.results().hold(answer.body(), scope));
    }

    /** Visits all elements after a cursor, or from the beginning. Blocks. */
    public void visitFrom(Optional<String> after, Visitor visitor) throws IOException {
        Optional<String> next = after;
        do {
            try (UnreadBody page = load(next).await()) {
                next = visit(page, visitor);
            }
        } while (next.isPresent());
    }

    /** Visits the elements of one page, and returns the cursor of the next. */
    public Optional<String> visit(UnreadBody page, Visitor visitor) throws IOException {
        Optional<String> next = Optional.empty();
        page.rewind();
        try (JsonParser in = JSON.createParser(page)) {
            in.nextToken();
            for (String field = in.nextFieldName(); field != null; field = in.nextFieldName()) {
                in.nextToken();
                if (field.equals(list.part().code())) {
                    while (in.nextToken() == JsonToken.START_OBJECT) {
                        visitor.accept(new JsonObject(JacksonCodec.parseObject(in)));
                    }
                } else if (field.equals("next")) {
                    next = Optional.ofNullable(in.getValueAsString());
                }
                in.skipChildren();
            }
        }
        return next;
    }
}
