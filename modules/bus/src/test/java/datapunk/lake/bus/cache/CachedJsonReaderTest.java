package datapunk.lake.bus.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.StreamReadConstraints;
import datapunk.lake.bus.Body;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.ResultMemory;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.trace.Tracing;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CachedJsonReaderTest {

    @Test
    void aTableOfTheOutlineMayBeAsLongAsTheMemoryAllows(@TempDir Path folder) {
        int length = StreamReadConstraints.DEFAULT_MAX_STRING_LEN + 4;
        byte[] json = ("{\"moves\":\"" + "A".repeat(length) + "\"}").getBytes(StandardCharsets.UTF_8);
        var answer = new Answer(Body.wrap(json), "application/json", false, 1);
        Vertx vertx = Vertx.vertx();
        try {
            Bus bus = Bus.of(vertx, Tracing.OFF, new ResultMemory(1L << 30, folder));
            bus.answer(CacheApi.ANSWER, _ -> Future.succeededFuture(new ServedAnswer(answer, 1, Optional.empty(), 0)));
            JsonObject outline = new CachedJsonReader(bus, new RequestScope(), 0)
                    .read(new Question.Outline(new Owner(1), Period.ALWAYS, true, false));
            assertEquals(length, outline.getString("moves").length());
        } finally {
            vertx.close().await();
        }
    }
}
