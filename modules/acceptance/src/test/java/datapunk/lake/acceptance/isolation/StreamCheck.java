package datapunk.lake.acceptance.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.acceptance.isolation.Case.Subscription;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Scanner;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** What one member does reaches its own subscriptions, and neither those of others nor their webhooks. */
final class StreamCheck implements AutoCloseable {
    /** Every filter lets the positions of a phone pass. */
    static final List<Subscription> CASES = Stream.concat(
                    Stream.of(new Subscription(Request.of("GET /ws"), true)),
                    Stream.of("", "?after=0", "?after={event}", "?device={tracker},phone&after=0", "?bbox=-20,30,30,65")
                            .map(query -> Request.of("GET /api/events" + query))
                            .flatMap(request ->
                                    Stream.of(new Subscription(request, false), new Subscription(request, true))))
            .toList();

    /** A day on which nobody has data at first. */
    private static final String DAY = "2014-05-13";

    private final Household household;
    private final List<Runnable> closers = new ArrayList<>();

    StreamCheck(Household household) {
        this.household = household;
    }

    /** All that a subscription has received. */
    private record Inbox(Account reader, String line, Queue<String> parts) implements WebSocket.Listener {
        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            parts.add(data.toString());
            return WebSocket.Listener.super.onText(socket, data, last);
        }

        String text() {
            return String.join("", parts);
        }

        void await(String part) {
            Await.until(line + " of " + reader + " has " + part, () -> text().contains(part));
        }
    }

    void run() {
        Account anna = household.anna;
        Inbox log = open(anna, new Subscription(Request.of("GET /api/events?after=0&type=position"), false));
        log.await(anna.get("word"));
        anna.put("event", log.text().replaceFirst("(?s).*?\"position\",\"id\":(\\d+).*", "$1"));
        List<Inbox> own = openAll(anna);
        List<Inbox> others = household.othersThan(anna).stream()
                .flatMap(other -> openAll(other).stream())
                .toList();
        String webhook = household
                .administrator
                .own("POST /api/webhooks", "{'url':'{receiver}'}")
                .at("/id");

        String imported = Belongings.load(anna, "{word}.json", Life.pageVisit(DAY));
        for (Inbox unfiltered :
                own.stream().filter(inbox -> !inbox.line().contains("?")).toList()) {
            unfiltered.await(imported);
            unfiltered.await(DAY);
        }
        String moved = move(anna, "trackerKey");
        own.forEach(inbox -> inbox.await(moved));

        for (Account other : household.othersThan(anna)) {
            String later = move(other, "phoneKey");
            others.stream().filter(inbox -> inbox.reader().equals(other)).forEach(inbox -> inbox.await(later));
        }
        Await.until(
                "the administrator's webhook has its position",
                () -> household.posted.toString().contains(household.administrator.get("town")));
        household.administrator.own("DELETE /api/webhooks/" + webhook);
        others.forEach(inbox -> assertNothingOfAnna(inbox.reader(), inbox.line(), inbox.text(), imported));
        assertNothingOfAnna(household.administrator, "the webhook", household.posted.toString(), imported);
    }

    private void assertNothingOfAnna(Account reader, String channel, String text, String imported) {
        String where = channel + " of " + reader + " got " + text;
        household.assertNoSecrets(reader, text, where);
        for (String marker : List.of(imported, DAY, "{import}", "{pausedImport}", "'{tracker}'")) {
            assertFalse(text.contains(household.anna.fill(marker)), where);
        }
    }

    /** Sends a position, and returns a text that only its event has. */
    private static String move(Account account, String key) {
        Request request = Request.of("POST /in", Belongings.LOCATION).using(key).about(account);
        account.send(request).succeeded();
        Instant time = Instant.ofEpochSecond(new JsonObject(request.body()).getLong("tst"));
        return account.fill("'time':'" + time + "','lon':{lon},'lat':{lat}");
    }

    private List<Inbox> openAll(Account reader) {
        return CASES.stream().map(subscription -> open(reader, subscription)).toList();
    }

    private Inbox open(Account reader, Subscription subscription) {
        HttpRequest request = reader.build(subscription.request().about(household.anna), BodyPublishers.noBody());
        var inbox = new Inbox(reader, subscription.request().line(), new ConcurrentLinkedQueue<>());
        if (subscription.socket()) {
            WebSocket socket = household
                    .http
                    .newWebSocketBuilder()
                    .header("Authorization", "Bearer " + reader.get("token"))
                    .buildAsync(URI.create(request.uri().toString().replaceFirst("http", "ws")), inbox)
                    .join();
            closers.add(socket::abort);
        } else {
            var response = household
                    .http
                    .sendAsync(request, BodyHandlers.ofInputStream())
                    .join();
            assertEquals(200, response.statusCode(), inbox.line());
            Thread reading = Thread.startVirtualThread(() -> {
                try (var lines = new Scanner(response.body(), UTF_8).useDelimiter("\n")) {
                    lines.forEachRemaining(inbox.parts()::add);
                }
            });
            closers.add(reading::interrupt);
        }
        inbox.await("hello");
        return inbox;
    }

    @Override
    public void close() {
        closers.forEach(Runnable::run);
    }
}
