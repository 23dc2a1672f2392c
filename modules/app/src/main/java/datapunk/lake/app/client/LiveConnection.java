package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The lake's WebSocket: progress, ends of imports, changes. After a failure no more messages arrive; callers also poll.
 */
public final class LiveConnection implements AutoCloseable {
    private final @Nullable WebSocket socket;

    private LiveConnection(@Nullable WebSocket socket) {
        this.socket = socket;
    }

    /** Receives messages, one at a time. */
    public interface Listener {
        /** A message from the lake. */
        void onMessage(JsonObject message);
    }

    static LiveConnection open(HttpClient http, URI address, Map<String, String> headers, Listener listener) {
        URI uri = URI.create("ws" + address.toString().substring(4));
        WebSocket.Builder builder = http.newWebSocketBuilder();
        headers.forEach(builder::header);
        return new LiveConnection(builder.buildAsync(uri, new FrameListener(listener))
                .completeOnTimeout(null, 5, TimeUnit.SECONDS)
                .exceptionally(error -> null)
                .join());
    }

    @Override
    public void close() {
        if (socket != null) {
            socket.abort();
        }
    }

    /** Joins the frames of a message. */
    private static final class FrameListener implements WebSocket.Listener {
        private final Listener listener;
        private final StringBuilder text = new StringBuilder();

        FrameListener(Listener listener) {
            this.listener = listener;
        }

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            text.append(data);
            if (last) {
                listener.onMessage(new JsonObject(text.toString()));
                text.setLength(0);
            }
            socket.request(1);
            return null;
        }
    }
}
