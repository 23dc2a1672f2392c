package datapunk.lake.cache.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.Owner;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SingleFlightTest {
    private static final Question QUESTION = new Question.Summary(new Owner(1));

    private final SingleFlight<String> flights = new SingleFlight<>();
    private final List<RequestScope> loads = new ArrayList<>();

    private RequestScope ask() {
        var request = new RequestScope();
        flights.join(QUESTION, request, scope -> {
            loads.add(scope);
            return Promise.<String>promise().future();
        });
        return request;
    }

    @Test
    void aLoadOutlivesItsFirstRequestAndIsNotJoinedAfterItsLast() {
        RequestScope first = ask();
        RequestScope second = ask();
        first.close();
        assertEquals(List.of(false), loads.stream().map(RequestScope::isClosed).toList());
        second.close();
        ask();
        assertEquals(
                List.of(true, false), loads.stream().map(RequestScope::isClosed).toList());
    }
}
