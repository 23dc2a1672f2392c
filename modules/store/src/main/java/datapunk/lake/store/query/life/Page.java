package datapunk.lake.store.query.life;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/**
 * A page of a list.
 *
 * @param elements those of this page, and more if there are any
 * @param key names an element, so that the next page can begin after it
 */
record Page<T>(List<T> elements, Function<T, String> key) {

    /** Writes the fields of an element. */
    interface Fields<T> {
        /** Writes them. */
        void write(JsonGenerator out, T element) throws IOException;
    }

    /** The page of a whole list that was asked for. */
    static <T> Page<T> of(List<T> all, Function<T, String> key, Question.Life question) {
        if (question.after().isEmpty()) {
            return new Page<>(all, key);
        }
        String after = question.after().get();
        for (int i = 0; i < all.size(); i++) {
            if (key.apply(all.get(i)).equals(after)) {
                return new Page<>(all.subList(i + 1, all.size()), key);
            }
        }
        throw Fault.user("cursor-unknown", "Invalid cursor. Set `after` to the `next` value of the previous response.")
                .exception();
    }

    /** The page as an answer, with the generation up to which everything is considered. */
    Answer answer(LakeSnapshot snapshot, Question.Life question, Fields<T> fields) {
        boolean more = elements.size() > question.limit();
        List<T> page = more ? elements.subList(0, question.limit()) : elements;
        long generation = snapshot.rows("derived").iterator().next().getLong(0);
        return JsonAnswer.of(snapshot, 1 << 14, out -> {
            out.writeArrayFieldStart(question.part().code());
            for (T element : page) {
                out.writeStartObject();
                fields.write(out, element);
                out.writeEndObject();
            }
            out.writeEndArray();
            if (more) {
                out.writeStringField("next", key.apply(page.getLast()));
            }
            out.writeNumberField("generation", generation);
        });
    }
}
