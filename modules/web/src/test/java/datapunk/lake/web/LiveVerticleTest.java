package datapunk.lake.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.ImportFinished;
import datapunk.lake.bus.ingest.IngestApi.ImportProgress;
import datapunk.lake.bus.ingest.IngestApi.StageCounts;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveVerticleTest {
    @TempDir
    Path folder;

    private WebRig rig;

    /** Held here because Vert.x closes the connections of a client that nobody refers to. */
    private WebSocketClient client;

    @BeforeEach
    void start() {
        rig = new WebRig(folder, false, 1000);
        client = rig.vertx.createWebSocketClient();
    }

    @AfterEach
    void stop() {
        rig.close();
    }

    private record Page(WebSocket socket, BlockingQueue<JsonObject> frames) {
        JsonObject next() {
            try {
                JsonObject frame = frames.poll(WebRig.GUARD_SECONDS, TimeUnit.SECONDS);
                assertNotNull(frame, "no frame came");
                return frame;
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    private Page open() {
        var frames = new LinkedBlockingQueue<JsonObject>();
        WebSocket socket = WebRig.await(connect(Map.of("Authorization", "Bearer " + WebRig.TOKEN)));
        socket.textMessageHandler(text -> frames.add(new JsonObject(text)));
        socket.resume();
        return new Page(socket, frames);
    }

    private Future<WebSocket> connect(Map<String, String> headers) {
        var options = new WebSocketConnectOptions()
                .setHost("127.0.0.1")
                .setPort(rig.port())
                .setURI("/ws");
        headers.forEach(options::addHeader);
        return client.connect(options).onSuccess(WebSocket::pause);
    }

    private static ImportProgress progress(Owner owner, Ledger.Status status) {
        return new ImportProgress(
                owner,
                WebRig.IMPORT,
                status,
                "Records.json",
                10,
                100,
                5,
                2.5,
                Double.NaN,
                new StageCounts(5, 5, 4, 4, 4, 3, 2),
                new Ledger.Counts(3, 3, 0, 0, 0),
                Optional.of("the database"),
                Optional.empty(),
                false);
    }

    @Test
    void aPageReceivesProgressTheEndAndChanges() {
        Page page = open();
        assertEquals(List.of(), OpenApiDocument.violations(page.next(), OpenApiDocument.schema("Hello"), "hello"));

        rig.bus.publish(IngestApi.PROGRESSED, progress(WebRig.ANNA, Ledger.Status.RUNNING));
        JsonObject progress = page.next();
        assertEquals(
                List.of(), OpenApiDocument.violations(progress, OpenApiDocument.schema("ProgressFrame"), "progress"));
        assertEquals("progress", progress.getString("type"));
        assertEquals(-1, progress.getDouble("etaSeconds"));

        rig.bus.publish(IngestApi.FINISHED, new ImportFinished(WebRig.ANNA, WebRig.ledger()));
        JsonObject finished = page.next();
        assertEquals("finished", finished.getString("type"));
        assertEquals(
                List.of(), OpenApiDocument.violations(finished, OpenApiDocument.schema("FinishedFrame"), "finished"));

        rig.bus.publish(StoreApi.CHANGED, Change.of(WebRig.ANNA, 5, new int[] {18_263, 18_265}, new long[0]));
        JsonObject changed = page.next();
        assertEquals(List.of(), OpenApiDocument.violations(changed, OpenApiDocument.schema("ChangedFrame"), "changed"));
        assertEquals("2020-01-02", changed.getString("from"));
        assertEquals("2020-01-05", changed.getString("to"));
    }

    @Test
    void aPageThatConnectsLaterReceivesRunningImports() {
        Page early = open();
        early.next();
        rig.bus.publish(IngestApi.PROGRESSED, progress(WebRig.ANNA, Ledger.Status.RUNNING));
        early.next();
        assertEquals(1, open().next().getJsonArray("imports").size());
        rig.bus.publish(IngestApi.FINISHED, new ImportFinished(WebRig.ANNA, WebRig.ledger()));
        early.next();
        assertEquals(0, open().next().getJsonArray("imports").size());
    }

    @Test
    void nobodyReceivesMessagesOfAnotherAccount() {
        Page page = open();
        page.next();
        var other = new Owner(8);
        rig.bus.publish(IngestApi.PROGRESSED, progress(other, Ledger.Status.RUNNING));
        rig.bus.publish(IngestApi.FINISHED, new ImportFinished(other, WebRig.ledger()));
        rig.bus.publish(StoreApi.CHANGED, Change.of(other, 5, new int[] {1}, new long[0]));
        rig.bus.publish(StoreApi.CHANGED, Change.of(WebRig.ANNA, 6, new int[] {1}, new long[0]));
        assertEquals(6, page.next().getInteger("generation"));
    }

    @Test
    void aPingIsAnswered() {
        Page page = open();
        page.next();
        page.socket().writeTextMessage("{\"type\":\"ping\"}");
        assertEquals("pong", page.next().getString("type"));
    }

    @Test
    void aPageThatDoesNotReadLosesProgressButNotTheEnd() {
        var frames = new LinkedBlockingQueue<JsonObject>();
        WebSocket socket = WebRig.await(connect(Map.of("Authorization", "Bearer " + WebRig.TOKEN)));
        int sent = 30_000;
        for (int i = 0; i < sent; i++) {
            rig.bus.publish(IngestApi.PROGRESSED, progress(WebRig.ANNA, Ledger.Status.RUNNING));
        }
        rig.bus.publish(StoreApi.CHANGED, Change.of(WebRig.ANNA, 5, new int[] {3}, new long[0]));
        rig.bus.publish(StoreApi.CHANGED, Change.of(WebRig.ANNA, 6, new int[] {9}, new long[0]));
        rig.bus.publish(IngestApi.FINISHED, new ImportFinished(WebRig.ANNA, WebRig.ledger()));
        var page = new Page(socket, frames);
        // the page begins to read only when the lake has worked through all of it
        WebRig.await(rig.bus.ask(MonitorApi.HEALTH, new MonitorApi.ReadHealth()));
        rig.get("/health/live");
        socket.textMessageHandler(text -> frames.add(new JsonObject(text)));
        socket.resume();
        int progress = 0;
        int finished = 0;
        int generation = 0;
        while (finished == 0 || generation != 6) {
            JsonObject frame = page.next();
            switch (frame.getString("type")) {
                case "progress" -> progress++;
                case "finished" -> finished++;
                case "changed" -> generation = frame.getInteger("generation");
                default -> assertEquals("hello", frame.getString("type"));
            }
        }
        assertEquals(1, finished);
        Assertions.assertTrue(progress < sent, "none of " + sent + " was left out");
    }

    @Test
    void aSocketNeedsATokenAndTheLakesOwnPage() {
        var missing = assertThrows(UpgradeRejectedException.class, () -> WebRig.await(connect(Map.of())));
        assertEquals(401, missing.getStatus());
        var foreign = assertThrows(
                UpgradeRejectedException.class,
                () -> WebRig.await(
                        connect(Map.of("Authorization", "Bearer " + WebRig.TOKEN, "Origin", "https://evil.example"))));
        assertEquals(403, foreign.getStatus());
    }

    @Test
    void aBrowserSendsItsSessionAsASubprotocolAndIsCutOffWhenItEnds() {
        String secret = rig.signIn(WebRig.TOKEN);
        var options = new WebSocketConnectOptions()
                .setHost("127.0.0.1")
                .setPort(rig.port())
                .setURI("/ws")
                .setSubProtocols(List.of("lake", "lake.secret." + secret));
        WebSocket socket = WebRig.await(client.connect(options));
        assertEquals("lake", socket.subProtocol(), "browsers refuse a socket without an answer to their offer");
        Promise<Void> closed = Promise.promise();
        socket.closeHandler(closed::complete);
        rig.sessions.clear();
        WebRig.await(closed.future());
        assertEquals((short) 1008, socket.closeStatusCode());
    }

    @Test
    void aPlainRequestIsToldToUpgrade() {
        assertEquals(426, rig.get("/ws").status());
    }

    @Test
    void pongsDoNotPileUpForAPageThatReadsNothing() throws IOException {
        byte[] pings = ("\u0089\u00fd" + "\0".repeat(4 + 125)).repeat(1000).getBytes(StandardCharsets.ISO_8859_1);
        try (var page = new Socket("127.0.0.1", rig.port())) {
            page.setSendBufferSize(pings.length);
            page.setSoTimeout((int) TimeUnit.SECONDS.toMillis(WebRig.GUARD_SECONDS));
            var out = page.getOutputStream();
            out.write(("GET /ws HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                            + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n"
                            + "Authorization: Bearer " + WebRig.TOKEN + "\r\n\r\n")
                    .getBytes(StandardCharsets.UTF_8));
            assertEquals("HTTP/1.1 101", new String(page.getInputStream().readNBytes(12), StandardCharsets.UTF_8));
            for (int i = 0; i < 150; i++) {
                out.write(pings);
            }
            byte[] close = {(byte) 0x88, (byte) 0x80, 0, 0, 0, 0};
            out.write(close);
            long pongs = page.getInputStream().transferTo(OutputStream.nullOutputStream()) / (2 + 125);
            assertTrue(pongs > 100 && pongs < 150_000, pongs + " pongs");
        }
    }
}
