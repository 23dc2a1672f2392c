package datapunk.lake.alerts;

import datapunk.lake.alerts.notify.Receiver;
import datapunk.lake.alerts.notify.WebhookReceiver;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** An HTTP server on loopback that records what it accepts. */
final class Inbox implements AutoCloseable {
    /** The value of {@link #status} for a server that never responds. */
    static final int HANG = 0;

    final List<Post> posts = new CopyOnWriteArrayList<>();
    final AtomicInteger attempts = new AtomicInteger();
    volatile int status = 204;

    private final Vertx vertx = Vertx.vertx();
    private final int port = vertx.createHttpServer()
            .requestHandler(this::receive)
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();

    record Post(MultiMap headers, String body) {}

    private void receive(HttpServerRequest request) {
        request.body().onSuccess(body -> {
            int reply = status;
            if (reply == 204) {
                posts.add(new Post(request.headers(), body.toString()));
            }
            attempts.incrementAndGet();
            if (reply != HANG) {
                request.response().setStatusCode(reply).end();
            }
        });
    }

    String url() {
        return "http://127.0.0.1:" + port + "/hook";
    }

    Receiver.Config webhook() {
        return WebhookReceiver.Config.parse(url(), Optional.empty());
    }

    /** The state and rule of each accepted notification, after these processes have sent everything. */
    List<String> received(LakeProcess... senders) {
        Stream.of(senders).forEach(LakeProcess::awaitSent);
        return posts.stream()
                .map(post -> new JsonObject(post.body()))
                .map(json -> json.getString("state") + " " + json.getString("rule"))
                .toList();
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
