package datapunk.lake.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.alerts.LakeProcess.VirtualClock;
import datapunk.lake.alerts.notify.Outbox;
import datapunk.lake.alerts.notify.Receiver;
import datapunk.lake.alerts.notify.WebhookReceiver;
import datapunk.lake.bus.alerts.AlertApi.ReceiverView;
import datapunk.lake.servers.Shell;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The queue and the webhook, against receivers that work, fail and hang. */
class OutboxVerticleTest {
    private final Vertx vertx = Vertx.vertx();
    private final VirtualClock clock = new VirtualClock();

    @AutoClose
    private final Inbox inbox = new Inbox();

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    private Outbox outbox(Receiver.Config config) {
        return new Outbox(vertx, config, config.create(vertx, Optional.empty(), Optional.empty()), clock);
    }

    private static List<Long> counts(Outbox outbox) {
        LakeProcess.await("the queue is empty", () -> outbox.view().waiting() == 0);
        ReceiverView view = outbox.view();
        return List.of(view.delivered(), view.failed(), view.dropped());
    }

    @Test
    void openSslConfirmsTheSignature(@TempDir Path folder) throws IOException {
        String key = "a key of twenty-four b's";
        String secret = "whsec_" + Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8));
        Outbox outbox = outbox(WebhookReceiver.Config.parse(inbox.url(), Optional.of(secret)));
        outbox.add(Samples.silentDevice());
        assertEquals(List.of(1L, 0L, 0L), counts(outbox));

        Inbox.Post post = inbox.posts.getFirst();
        Path signed = Files.writeString(
                folder.resolve("signed"),
                post.headers().get("webhook-id") + "." + post.headers().get("webhook-timestamp") + "." + post.body());
        String digest = Shell.run(
                        "sh", "-c", "openssl dgst -sha256 -hmac \"$0\" -binary \"$1\" | base64", key, signed.toString())
                .output();
        assertEquals("v1," + digest.strip(), post.headers().get("webhook-signature"));
        assertEquals(Samples.TITLE, new JsonObject(post.body()).getString("title"));
    }

    @Test
    void aHangingReceiverFillsOnlyItsOwnBoundedQueue() {
        try (var hanging = new Inbox()) {
            hanging.status = Inbox.HANG;
            Outbox stuck = outbox(hanging.webhook());
            Outbox working = outbox(inbox.webhook());
            IntStream.range(0, 130).forEach(_ -> stuck.add(Samples.silentDevice()));
            working.add(Samples.silentDevice());

            assertEquals(List.of(1L, 0L, 0L), counts(working));
            assertEquals(100, stuck.view().waiting());
            assertEquals(30, stuck.view().dropped());
        }
    }

    @Test
    void temporaryFailuresAreRetriedForSixHoursAndOthersNotAtAll() {
        Outbox outbox = outbox(inbox.webhook());
        inbox.status = 403;
        outbox.add(Samples.silentDevice());
        assertEquals(List.of(0L, 1L, 1L), counts(outbox));

        inbox.status = 503;
        outbox.add(Samples.silentDevice());
        LakeProcess.await("it has failed", () -> outbox.view().failed() > 1);
        inbox.status = 204;
        assertEquals(1, counts(outbox).getFirst());

        inbox.status = 503;
        outbox.add(Samples.silentDevice());
        clock.advance(Duration.ofHours(6));
        assertEquals(2, counts(outbox).getLast());
    }
}
