package datapunk.lake.store.query.life;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A page of a list.
 *
 * @param elements those of this page, and more if there are any
 * @param key names an element, so that the next page can begin after it
 */
record Page<T>(Iterator<T> elements, Function<T, String> key) {

    /** Writes the fields of an element. */
    interface Fields<T> {
        /** Writes them. */
        void write(JsonGenerator out, T element) throws IOException;
    }

    /** The page of a whole list that was asked for. */
    static <T> Page<T> of(List<T> all, Function<T, String> key, Question.Life question) {
        return new Page<>(skipToCursor(all, key, question).iterator(), key);
    }

    /** The part of a list that follows the question's cursor. */
    static <T> List<T> skipToCursor(List<T> all, Function<T, String> key, Question.Life question) {
        if (question.after().isEmpty()) {
            return all;
        }
        String after = question.after().get();
        for (int i = 0; i < all.size(); i++) {
            if (key.apply(all.get(i)).equals(after)) {
                return all.subList(i + 1, all.size());
            }
        }
        throw Fault.user("cursor-unknown", "Invalid cursor. Set `after` to the `next` value of the previous response.")
                .exception();
    }

    /** The page as an answer, with the generation up to which everything is considered. */
    Answer answer(LakeSnapshot snapshot, Question.Life question, Fields<T> fields) {
        long generation = snapshot.rows("derived").iterator().next().getLong(0);
        return JsonAnswer.of(snapshot, out -> {
            out.writeFieldName(question.part().code());
            Optional<T> last = JsonAnswer.writePage(out, snapshot, elements, question.limit(), (json, element) -> {
                json.writeStartObject();
                fields.write(json, element);
                json.writeEndObject();
            });
            if (last.isPresent()) {
                out.writeStringField("next", key.apply(last.get()));
            }
            out.writeNumberField("generation", generation);
        });
    }
}
