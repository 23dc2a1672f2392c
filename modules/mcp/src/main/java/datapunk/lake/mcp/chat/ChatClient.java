package datapunk.lake.mcp.chat;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.connections.LlmApi.LlmServer;
import datapunk.lake.edge.outbound.GuardedHttpClient;
import datapunk.lake.edge.outbound.OutboundAddresses;
import datapunk.lake.edge.outbound.PrivateNetwork;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.ssl.SSLContexts;

/** Sends the requests of one conversation. It blocks, and closing the scope ends it with the fault {@code cancelled}. */
public final class ChatClient implements AutoCloseable {
    private static final int MAX_RETRIES = 2;
    private static final int MAX_WAIT_SECONDS = 30;
    private static final int MAX_ERROR_BYTES = 8_192;

    private final LlmServer server;
    private final RequestScope scope;
    private final Listener listener;
    private final CloseableHttpClient client;
    private final Set<String> callIds = new HashSet<>();

    /** Ollama knows only this name, and OpenAI's reasoning models only the other. */
    private String limitName = "max_tokens";

    private boolean asksForUsage = true;

    /** Follows the progress of a request. */
    public interface Listener {
        /** Is called before anything is sent, also for another attempt. It may throw a fault to prevent that. */
        default void beforeSending() {}

        /** Receives all text so far, whenever it grows. */
        default void onText(String text) {}

        /** Is told that the server is busy, and when it will be asked again. */
        default void onWaiting(int seconds) {}
    }

    private sealed interface Outcome {}

    private record Success(Completion completion) implements Outcome {}

    private record Refusal(int status, String body, Optional<Integer> retrySeconds) implements Outcome {}

    /** Creates a client. Whoever owns the scope limits the time. */
    public ChatClient(LlmServer server, RequestScope scope, Listener listener) {
        this.server = server;
        this.scope = scope;
        this.listener = listener;
        client = GuardedHttpClient.create(this::resolve, SSLContexts.createDefault(), Duration.ofHours(1));
    }

    /** Asks for the next message. A busy server is asked up to three times. */
    public Completion complete(List<JsonObject> messages, List<JsonObject> tools, int maxTokens) {
        int retries = 0;
        while (true) {
            listener.beforeSending();
            switch (send(createBody(messages, tools, maxTokens))) {
                case Success success -> {
                    return success.completion();
                }
                case Refusal refusal -> {
                    if (!adaptParameters(refusal)) {
                        waitForRetry(refusal, retries++);
                    }
                }
            }
        }
    }

    private JsonObject createBody(List<JsonObject> messages, List<JsonObject> tools, int maxTokens) {
        JsonObject body = JsonObject.of("model", server.model(), "stream", true, limitName, maxTokens);
        if (asksForUsage) {
            body.put("stream_options", JsonObject.of("include_usage", true));
        }
        if (!tools.isEmpty()) {
            body.put("tools", new JsonArray(tools));
        }
        return body.put("messages", new JsonArray(messages));
    }

    /** Changes a parameter that the server has refused, and returns whether there was one. */
    private boolean adaptParameters(Refusal refusal) {
        if (refusal.status() != 400 && refusal.status() != 422) {
            return false;
        } else if (limitName.equals("max_tokens") && refusal.body().contains("max_completion_tokens")) {
            limitName = "max_completion_tokens";
        } else if (asksForUsage && refusal.body().contains("stream_options")) {
            asksForUsage = false;
        } else {
            return false;
        }
        return true;
    }

    /** Ollama's full queue and a model that llama.cpp is still loading have the status 503. */
    private void waitForRetry(Refusal refusal, int retries) {
        int seconds = refusal.retrySeconds().orElse(2 << retries);
        boolean isBusy = refusal.status() == 429 || refusal.status() == 503;
        if (!isBusy
                || retries == MAX_RETRIES
                || seconds > MAX_WAIT_SECONDS
                || refusal.body().contains("insufficient_quota")) {
            throw ChatFaults.classify(refusal.status(), refusal.body()).exception();
        }
        listener.onWaiting(seconds);
        var ended = new CompletableFuture<Boolean>();
        Runnable removal = scope.onClose(() -> ended.complete(true));
        ended.completeOnTimeout(false, seconds, TimeUnit.SECONDS).join();
        removal.run();
    }

    private Outcome send(JsonObject body) {
        scope.requireOpen();
        var request = new HttpPost(server.url() + "/chat/completions");
        request.setEntity(new ByteArrayEntity(body.toBuffer().getBytes(), ContentType.create("application/json")));
        if (!server.key().isEmpty()) {
            request.setHeader(HttpHeaders.AUTHORIZATION, "Bearer " + server.key());
        }
        // The scope may close on an event loop, which must not wait for a socket.
        Runnable removal = scope.onClose(() -> Thread.ofVirtual().start(request::cancel));
        try {
            return read(client.executeOpen(null, request, null));
        } catch (IOException | IllegalStateException e) {
            scope.requireOpen();
            throw ChatFaults.explain(server.url().getAuthority(), e instanceof IOException io ? io : new IOException(e))
                    .exception();
        } finally {
            removal.run();
            request.cancel(); // Closing the response instead would read the rest of it.
        }
    }

    private Outcome read(ClassicHttpResponse response) throws IOException {
        HttpEntity entity = Optional.ofNullable(response.getEntity()).orElse(new ByteArrayEntity(new byte[0], null));
        if (response.getCode() != 200) {
            String body = new String(entity.getContent().readNBytes(MAX_ERROR_BYTES), StandardCharsets.UTF_8);
            Optional<Integer> seconds = Optional.ofNullable(response.getFirstHeader(HttpHeaders.RETRY_AFTER))
                    .map(Header::getValue)
                    .filter(value -> value.matches("\\d{1,9}"))
                    .map(Integer::valueOf);
            return new Refusal(response.getCode(), hideKey(body), seconds);
        }
        var in = new BufferedReader(new InputStreamReader(entity.getContent(), StandardCharsets.UTF_8));
        var reader = new CompletionReader(listener::onText, this::makeUnique, this::hideKey);
        try {
            boolean isStream = String.valueOf(entity.getContentType()).contains("text/event-stream");
            return new Success(isStream ? reader.readEvents(in) : reader.readJson(in));
        } catch (IOException _) {
            scope.requireOpen();
            throw ChatFaults.BROKEN_OFF.exception();
        }
    }

    /** Members see the server's errors, but not the owner's key. */
    private String hideKey(String error) {
        return server.key().isEmpty() ? error : error.replace(server.key(), "…");
    }

    /** A new ID has nine letters and digits, which is the only form that Mistral's models accept. */
    private String makeUnique(String id) {
        String unique = id.length() > 100 ? "" : id;
        for (int number = 1; unique.isEmpty() || !callIds.add(unique); number++) {
            unique = String.format(Locale.ROOT, "call%05d", number);
        }
        return unique;
    }

    /** Users have consented to a location, so a name that resolves to somewhere else is refused. */
    private List<InetAddress> resolve(String host) throws UnknownHostException {
        List<InetAddress> addresses = Stream.of(InetAddress.getAllByName(host))
                .filter(address -> OutboundAddresses.allows(address, true))
                .filter(address -> switch (server.location()) {
                    case MACHINE -> address.isLoopbackAddress();
                    case NETWORK -> PrivateNetwork.contains(address);
                    case INTERNET -> true;
                })
                .toList();
        if (addresses.isEmpty()) {
            throw Fault.user(
                            "address-forbidden",
                            "The name " + host + " leads to a link-local address, or out of the network that it seems"
                                    + " to be in. The lake's owner must correct the model's address.")
                    .exception();
        }
        return addresses;
    }

    @Override
    public void close() {
        client.close(CloseMode.IMMEDIATE);
    }
}
