package datapunk.lake.acceptance.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.acceptance.support.FakeImmich;
import datapunk.lake.acceptance.support.SaveRace;
import datapunk.lake.app.run.RunningProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.function.IntFunction;

/** Edits of one version that are spread over processes, for each way in which a version is guarded. */
record RacedSettings(HttpClient http, List<RunningProcess> processes) {
    static void check(RunningProcess... processes) throws IOException {
        List<FakeImmich> servers = new ArrayList<>();
        try (var http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            while (servers.size() < SaveRace.SIZE) {
                servers.add(new FakeImmich());
            }
            new RacedSettings(http, List.of(processes)).raceAll(servers);
        } finally {
            servers.forEach(FakeImmich::close);
        }
    }

    private void raceAll(List<FakeImmich> servers) {
        String url = servers.getFirst().url();
        SaveRace note = race("POST /api/corrections", i -> """
                {'corrections': [{'kind': 'set-note', 'subject': 'day', 'date': '2024-04-03', 'text': 'New %d',
                'seen': {'text': ''}}]}""".formatted(i));
        assertEquals("New " + note.winner(), note.current().getString("text"));

        SaveRace model = race(
                "PUT /api/ask/model",
                i -> "{'url': '%s', 'model': 'm%d', 'key': 'hush', 'seen': {'model': ''}}".formatted(url, i));
        assertEquals(JsonObject.of("url", url, "model", "m" + model.winner(), "contextTokens", 8192), model.current());

        SaveRace rule = race(
                "PATCH /api/alerts/rules/device-silent",
                i -> "{'threshold': %d, 'seen': {'threshold': 24}}".formatted(30 + i));
        assertEquals(JsonObject.of("threshold", 30 + rule.winner()), rule.current());

        // The test tiles arrive together, and so the writes start together.
        var arrivals = new Phaser(SaveRace.SIZE);
        servers.getFirst().overrides.put("/0/", exchange -> {
            arrivals.arrive();
            arrivals.awaitAdvance(0);
            exchange.sendResponseHeaders(200, -1);
        });
        SaveRace tiles = race(
                "PUT /api/tile-server",
                i -> "{'url': '%s/{z}/{x}/{y}.mvt?key=hush%d', 'seen': {'tiles': ''}}".formatted(url, i));
        assertEquals("127.0.0.1", tiles.current().getString("host"));
        assertFalse(tiles.current().encode().contains("hush"));

        SaveRace immich = race(
                "PUT /api/immich",
                i -> "{'url': '%s', 'apiKey': '%s', 'seen': {'url': ''}}"
                        .formatted(servers.get(i).url(), FakeImmich.KEY));
        assertEquals(JsonObject.of("url", servers.get(immich.winner()).url()), immich.current());
        assertEquals(200, send(0, "DELETE /api/immich", "").statusCode());
    }

    private SaveRace race(String route, IntFunction<String> body) {
        return SaveRace.run(i -> send(i, route, body.apply(i)));
    }

    private HttpResponse<String> send(int number, String route, String body) {
        RunningProcess process = processes.get(number % processes.size());
        String[] parts = route.split(" ", 2);
        var request = HttpRequest.newBuilder(URI.create(process.url() + parts[1]))
                .header("Authorization", "Bearer " + process.key())
                .header("Content-Type", "application/json")
                .method(parts[0], HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }
}
