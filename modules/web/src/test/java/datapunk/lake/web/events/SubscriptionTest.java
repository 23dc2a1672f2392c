package datapunk.lake.web.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.live.Event;
import datapunk.lake.bus.store.live.Event.DaysChanged;
import datapunk.lake.bus.store.live.Event.Located;
import datapunk.lake.bus.store.live.EventApi.Events;
import datapunk.lake.model.Locality;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.Position;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A subscription under any order of commits, publications, answers, failures and pauses of its reader. */
class SubscriptionTest {
    private final List<String> got = new ArrayList<>();
    private final Queue<Consumer<Boolean>> answers = new ArrayDeque<>();
    private long dropped;
    private long last;
    private boolean busy;

    private Events page(long asked) {
        long after = Math.max(asked, dropped);
        long upTo = Math.min(last, after + 3);
        return new Events(
                new Owner(1),
                after,
                upTo,
                upTo < last,
                LongStream.rangeClosed(after + 1, upTo)
                        .<Event>mapToObj(id -> new DaysChanged(id, Period.ALWAYS, List.of()))
                        .toList());
    }

    private Future<Events> read(OptionalLong after) {
        Promise<Events> answer = Promise.promise();
        Events page = page(after.orElse(last));
        answers.add(well -> answer.handle(well ? Future.succeededFuture(page) : Future.failedFuture("away")));
        return answer.future();
    }

    private Subscription subscribe(String type, long after) {
        return new Subscription(
                FilterParser.of(JsonObject.of("type", type)),
                OptionalLong.of(after),
                this::read,
                message -> got.add(message.getString("type") + " " + message.getLong("id")),
                () -> busy);
    }

    private void settle(Subscription subscription) {
        busy = false;
        subscription.catchUp();
        while (!answers.isEmpty()) {
            answers.remove().accept(true);
        }
    }

    @RepeatedTest(30)
    void everyEventComesOnceAndInOrder(RepetitionInfo repetition) {
        var random = new Random(repetition.getCurrentRepetition());
        last = 10;
        long published = 8;
        Subscription subscription = subscribe("days", 4);
        for (int step = 0; step < 300 || published < last; step++) {
            switch (random.nextInt(5)) {
                case 0 -> last++;
                case 1 -> busy = random.nextInt(3) == 0;
                case 2 -> subscription.catchUp();
                case 3 -> Optional.ofNullable(answers.poll()).ifPresent(answer -> answer.accept(random.nextInt(4) > 0));
                default -> {
                    Events page = page(published);
                    published = page.upTo();
                    subscription.happened(page);
                }
            }
        }
        settle(subscription);

        assertEquals("hello 4", got.removeFirst());
        assertEquals(
                LongStream.rangeClosed(5, last).mapToObj(id -> "days " + id).toList(), got);
    }

    @Test
    void aReaderThatTakesNothingIsSentNothingAndLaterToldOfTheGap() {
        Subscription subscription = subscribe("days", 0);
        settle(subscription);
        busy = true;
        while (last < 100) {
            subscription.happened(page(last++));
            subscription.heartbeat();
        }
        dropped = 98;
        settle(subscription);

        assertEquals(List.of("hello 0", "gap 98", "days 99", "days 100"), got);
    }

    @Test
    void theHeartbeatCarriesAReaderPastWhatItDoesNotWant() {
        last = 9;
        Subscription subscription = subscribe("import", 2);
        settle(subscription);
        subscription.heartbeat();

        assertEquals(List.of("hello 2", "heartbeat 9"), got);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "13,0,14,2|13|true",
                "13,0,14,2|14|true",
                "13,0,14,2|14.1|false",
                "13,2,14,3|13.5|false",
                "179,0,-179,2|-179.5|true",
                "179,0,-179,2|179.5|true",
                "179,0,-179,2|0|false",
                "179,0,181,2|-179.5|true",
                "-181,0,-179,2|179.5|true",
                "170,0,180,2|-180|true",
                "-180,0,180,2|7|true"
            })
    void aBoxMayCrossTheAntimeridian(String box, double lon, boolean inside) {
        var event = new Located(1, "a", "A", true, new Position(0, lon, 1, 0, 0, 0, 0, Locality.UNKNOWN), 0);

        assertEquals(inside, FilterParser.of(JsonObject.of("bbox", box)).accepts(event));
    }
}
