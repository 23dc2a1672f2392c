package datapunk.lake.acceptance.isolation;

import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.acceptance.support.AuthenticatorApp;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An account: its credentials, IDs and markers by name, and the requests that it sends. */
final class Account {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(?!credential)(\\w+)(?:=([^}]*))?}");

    /** Texts that only one member has. The two coordinates of a position count together, as each could be any number. */
    private static final List<String> SECRETS =
            List.of("{town}", "{awayTown}", "{awayCountry}", "{year}-05-05", "{lat} {lon}", "{awayLat} {awayLon}");

    final int number;
    private final HttpClient http;
    private final String url;
    private final Map<String, String> values = new ConcurrentHashMap<>();
    private volatile Supplier<String> secondFactorCode = () -> "000000";
    private long second = Instant.parse("2020-06-01T00:00:00Z").getEpochSecond();

    Account(int number, HttpClient http, String url, String token) {
        this.number = number;
        this.http = http;
        this.url = url;
        put("number", number);
        put("token", token);
    }

    void put(String name, Object value) {
        values.put(name, value.toString());
    }

    String get(String name) {
        return Objects.requireNonNull(values.get(name), () -> this + " has no value for {" + name + "}.");
    }

    /**
     * Replaces {@code {name}} with that value of this account, {@code {name=text}} with the text, and {@code {later}}
     * with a time in seconds that is later than all its points. Single quotes become double quotes.
     */
    String fill(String template) {
        return PLACEHOLDER
                .matcher(template.replace('\'', '"'))
                .replaceAll(found ->
                        Matcher.quoteReplacement(found.group(2) != null ? found.group(2) : valueOf(found.group(1))));
    }

    private String valueOf(String name) {
        if (name.equals("later")) {
            second += 60;
            return Long.toString(second);
        }
        return name.equals("secondFactorCode") ? secondFactorCode.get() : get(name);
    }

    /** Sends a request about its own data, which must succeed. */
    Reply own(String line, String body) {
        return send(Request.of(line, body).about(this)).succeeded();
    }

    Reply own(String line) {
        return own(line, "");
    }

    Reply send(Request request) {
        Reply reply =
                send(request, BodyPublishers.ofString(request.body().replace(Request.CREDENTIAL, credential(request))));
        if (request.line().startsWith("POST /api/second-factor/") && reply.status() == 200) {
            keepSecondFactor(reply.json());
        }
        return reply;
    }

    /** The next request needs a code from what this one has returned. */
    private void keepSecondFactor(JsonObject response) {
        if (response.containsKey("secret")) {
            secondFactorCode = new AuthenticatorApp(response.getString("secret"))::readCode;
        } else if (response.containsKey("recoveryCodes")) {
            secondFactorCode = () -> response.getJsonArray("recoveryCodes").getString(0);
        }
    }

    Reply send(Request request, BodyPublisher body) {
        try {
            return new Reply(http.send(build(request, body), BodyHandlers.ofByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private String credential(Request request) {
        return get(request.credential());
    }

    HttpRequest build(Request request, BodyPublisher body) {
        String[] line =
                request.line().replace(Request.CREDENTIAL, credential(request)).split(" ", 2);
        var builder = HttpRequest.newBuilder(URI.create(url + line[1]))
                .method(line[0], body)
                .timeout(Await.GUARD);
        if (!(request.line() + request.body()).contains(Request.CREDENTIAL)) {
            builder.header("Authorization", "Bearer " + credential(request));
        }
        if (request.body().startsWith("{")) {
            builder.header("Content-Type", "application/json");
        }
        request.headers().forEach(builder::setHeader);
        return builder.build();
    }

    /** Fails if a text has a secret of this account, or its word in any case. */
    void assertAbsentFrom(String text, Object where) {
        for (String secret : SECRETS) {
            assertFalse(
                    Stream.of(fill(secret).split(" ")).allMatch(text::contains),
                    () -> fill(secret) + " of " + this + " is revealed: " + where);
        }
        assertFalse(
                text.toLowerCase(Locale.ROOT).contains(get("word").toLowerCase(Locale.ROOT)),
                () -> get("word") + " of " + this + " is revealed: " + where);
    }

    @Override
    public String toString() {
        return "account " + number;
    }
}
