package datapunk.lake.store.query.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.BodyWriter;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.Optional;

/** Builds JSON answers, written straight to bytes. */
public final class JsonAnswer {
    /** Streaming JSON, without trees. */
    public static final JsonFactory FACTORY = new JsonFactory();

    private static final String PLAIN = "application/json";
    private static final String GEO = "application/geo+json";

    private JsonAnswer() {}

    /** Writes the fields of an answer's object. */
    public interface Fields {
        /** Writes them. */
        void write(JsonGenerator out) throws IOException;
    }

    /** An answer whose object has these fields. */
    public static Answer of(LakeSnapshot snapshot, Fields fields) {
        return answer(snapshot, PLAIN, fields);
    }

    /** An answer in GeoJSON (RFC 7946). */
    public static Answer geo(LakeSnapshot snapshot, Fields fields) {
        return answer(snapshot, GEO, fields);
    }

    /** Writes one element of a list. */
    public interface Element<T> {
        /** Writes it. */
        void write(JsonGenerator out, T element) throws IOException;
    }

    /** Writes an array that ends at a limit or when the page is full. If more elements follow, it returns its last. */
    public static <T> Optional<T> writePage(
            JsonGenerator out, LakeSnapshot snapshot, Iterator<T> elements, int limit, Element<T> writer)
            throws IOException {
        Optional<T> last = Optional.empty();
        out.writeStartArray();
        for (int count = 1; last.isEmpty() && elements.hasNext(); count++) {
            T element = elements.next();
            writer.write(out, element);
            if (count == limit || snapshot.memory().isPageFull()) {
                last = Optional.of(element);
            }
        }
        out.writeEndArray();
        return last.filter(_ -> elements.hasNext());
    }

    private static Answer answer(LakeSnapshot snapshot, String mediaType, Fields fields) {
        var bytes = new BodyWriter(snapshot.memory());
        try (JsonGenerator out = FACTORY.createGenerator(bytes)) {
            out.writeStartObject();
            fields.write(out);
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Answer(bytes.toBody(), mediaType, false, snapshot.generation());
    }
}
