package datapunk.lake.testkit;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An OpenAI-compatible server on loopback that sends the responses which a test has queued. */
public final class ScriptedModel implements AutoCloseable {
    private static final Pattern CODE_WORD = Pattern.compile("code_word\\W+(\\w+-\\d+)");

    private final Queue<Function<String, Response>> script = new ConcurrentLinkedQueue<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> authorizations = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final HttpServer server;
    private volatile Function<String, Response> rule = _ -> error(500, "The script has ended.");

    /** What the server sends for one request. */
    public interface Response {
        /** Sends the status, the headers and the body. */
        void send(HttpExchange exchange) throws IOException;
    }

    /** A response that has stopped halfway. */
    public static final class Pause {
        private final CompletableFuture<Boolean> reached = new CompletableFuture<>();
        private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        private final CompletableFuture<Boolean> disconnected = new CompletableFuture<>();

        /** Waits until the first part has been sent. */
        public void awaitReached() {
            reached.orTimeout(60, TimeUnit.SECONDS).join();
        }

        /** Sends the rest. */
        public void resume() {
            resumed.complete(true);
        }

        /** Waits until the client has closed the connection. */
        public void awaitDisconnect() {
            disconnected.orTimeout(60, TimeUnit.SECONDS).join();
        }

        /** Only writing shows that a client has gone, so this sends comments. */
        private void hold(HttpExchange exchange) throws IOException {
            reached.complete(true);
            try {
                while (!resumed.copy()
                        .completeOnTimeout(false, 20, TimeUnit.MILLISECONDS)
                        .join()) {
                    write(exchange, ": thinking\n\n");
                }
            } catch (IOException e) {
                disconnected.complete(true);
                throw e;
            }
        }
    }

    /** Starts it on a free port. */
    public ScriptedModel() {
        try {
            var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            server = HttpServer.create(address, 0, "/v1/chat/completions", this::respond);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(threads);
        server.start();
    }

    /** Returns its address, as the setting needs it. */
    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/v1";
    }

    /** Lists the bodies of the requests so far. */
    public List<String> requests() {
        return List.copyOf(requests);
    }

    /** Lists the header {@code Authorization} of each request, or an empty text. */
    public List<String> authorizations() {
        return List.copyOf(authorizations);
    }

    /** Forgets the requests and the rest of the script. */
    public void reset() {
        script.clear();
        requests.clear();
        authorizations.clear();
        rule = _ -> error(500, "The script has ended.");
    }

    /** Queues a response that is computed from the body of the request. */
    public void queue(Function<String, Response> response) {
        script.add(response);
    }

    /** Sets the response for requests that find the queue empty. */
    public void answerWith(Function<String, Response> response) {
        rule = response;
    }

    /** Queues a tool call. */
    public void call(String tool, String arguments) {
        queue(_ -> toolCall(tool, arguments));
    }

    /** Queues a text. */
    public void say(String text) {
        queue(_ -> text(text));
    }

    /** Queues an HTTP error. */
    public void fail(int status, String body) {
        queue(_ -> error(status, body));
    }

    /** Queues a text that stops after its first part. */
    public Pause sayAndPause(String first, String rest) {
        var pause = new Pause();
        queue(_ -> exchange -> {
            stream(createDelta("{\"content\":" + quote(first) + "}")).send(exchange);
            pause.hold(exchange);
            write(exchange, createDelta("{\"content\":" + quote(rest) + "}") + createEnd("stop"));
        });
        return pause;
    }

    /** Queues the two responses with which a model passes the lake's test. */
    public void passTest() {
        call("get_code_word", "{}");
        queue(request -> {
            Matcher word = CODE_WORD.matcher(request);
            return text(word.find() ? "The code word is " + word.group(1) + "." : "There is no code word.");
        });
    }

    /** Creates a text that is streamed word by word. */
    public static Response text(String text) {
        var events = new StringBuilder(createDelta("{\"role\":\"assistant\",\"content\":null}"));
        Pattern.compile("(?<= )")
                .splitAsStream(text)
                .forEach(word -> events.append(createDelta("{\"content\":" + quote(word) + "}")));
        return stream(events + createEnd("stop"));
    }

    /** Creates a tool call whose arguments follow its name in an event of their own, as OpenAI sends them. */
    public static Response toolCall(String tool, String arguments) {
        return stream(createDelta("{\"tool_calls\":[{\"index\":0,\"id\":\"call_" + System.nanoTime()
                        + "\",\"type\":\"function\",\"function\":{\"name\":" + quote(tool) + ",\"arguments\":\"\"}}]}")
                + createDelta("{\"tool_calls\":[{\"index\":0,\"function\":{\"arguments\":" + quote(arguments) + "}}]}")
                + createEnd("tool_calls"));
    }

    /** Creates a response with these Server-Sent Events. */
    public static Response stream(String events) {
        return exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
            exchange.sendResponseHeaders(200, 0);
            write(exchange, events);
        };
    }

    /** Creates a response with a JSON body. It allows another attempt at once. */
    public static Response error(int status, String body) {
        return exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.getResponseHeaders().putIfAbsent("Retry-After", List.of("0"));
            exchange.sendResponseHeaders(status, 0);
            write(exchange, body);
        };
    }

    /** Creates the event with one piece of a message, which is given as JSON. */
    public static String createDelta(String delta) {
        return "data: {\"choices\":[{\"index\":0,\"delta\":" + delta + ",\"finish_reason\":null}]}\n\n";
    }

    /** Creates the events that end a stream. */
    public static String createEnd(String reason) {
        return "data: {\"choices\":[{\"index\":0,\"delta\":{},\"finish_reason\":\"" + reason
                + "\"}]}\n\ndata: [DONE]\n\n";
    }

    private static String quote(String text) {
        return "\"" + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + "\"";
    }

    private static void write(HttpExchange exchange, String text) throws IOException {
        exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        exchange.getResponseBody().flush();
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            authorizations.add(
                    Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Authorization"), ""));
            requests.add(body);
            Objects.requireNonNullElse(script.poll(), rule).apply(body).send(exchange);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
