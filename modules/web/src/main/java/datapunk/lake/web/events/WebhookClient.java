package datapunk.lake.web.events;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.live.Webhook;
import datapunk.lake.bus.store.live.WebhookApi.PostResult;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/**
 * Posts signed messages. It connects to the very address that it has checked, follows no redirect, and keeps nothing of an
 * answer but its status.
 */
public final class WebhookClient {
    /** Longest time for each of three steps: finding the name, connecting, and the answer. Together less than a claim. */
    private static final int PATIENCE_MILLIS = 8_000;

    private static final Fault FORBIDDEN = Fault.user(
            "address-forbidden",
            "Webhooks cannot use this address. Link-local addresses are always blocked, and only the"
                    + " owner can use private network addresses.");

    private final Vertx vertx;
    private final HttpClient client;
    private final Owner lakeOwner;

    /** A client of this Vert.x. @param lakeOwner the account that may post into the network of the lake */
    public WebhookClient(Vertx vertx, Owner lakeOwner) {
        this.vertx = vertx;
        this.lakeOwner = lakeOwner;
        this.client = vertx.createHttpClient(
                new HttpClientOptions().setConnectTimeout(PATIENCE_MILLIS / 2).setKeepAliveTimeout(2),
                new PoolOptions().setHttp1MaxSize(20).setMaxWaitQueueSize(100));
    }

    /** How a request went. @param retryAfter how long the receiver wants to be left alone */
    record Posted(PostResult result, Duration retryAfter) {}

    /** Fails with {@code address-forbidden} if that is known now. A name that is unknown may be known later. */
    Future<Done> check(Webhook hook) {
        return addresses(hook)
                .map(Done.DONE)
                .recover(error -> error instanceof FaultException
                        ? Future.failedFuture(error)
                        : Future.succeededFuture(Done.DONE));
    }

    /** Posts a message; never fails. @param id the same whenever this message is posted */
    Future<Posted> post(Webhook hook, String id, JsonObject message) {
        String body = message.encode();
        return addresses(hook)
                .compose(addresses -> connect(options(hook, id, body), addresses, System.nanoTime()))
                .compose(request -> send(request, body))
                .otherwise(error ->
                        new Posted(new PostResult(System.currentTimeMillis(), outcome(error), 0), Duration.ZERO));
    }

    /** Asks the system, which may also know names that end with {@code .local}. */
    private Future<List<InetAddress>> addresses(Webhook hook) {
        return vertx.executeBlocking(() -> allowedAddresses(hook), false)
                .timeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                .map(Objects::requireNonNull);
    }

    private List<InetAddress> allowedAddresses(Webhook hook) throws UnknownHostException {
        List<InetAddress> allowed = Arrays.stream(
                        InetAddress.getAllByName(hook.url().getHost()))
                .filter(address -> Targets.allows(address, hook.owner().equals(lakeOwner)))
                .toList();
        if (allowed.isEmpty()) {
            throw FORBIDDEN.exception();
        }
        return allowed;
    }

    private static RequestOptions options(Webhook hook, String id, String body) {
        long seconds = Instant.now().getEpochSecond();
        var options = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setAbsoluteURI(Targets.shown(hook.url()))
                .setFollowRedirects(false)
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                .putHeader(HttpHeaders.USER_AGENT, "Datapunk-Lake")
                .putHeader("webhook-id", id)
                .putHeader("webhook-timestamp", Long.toString(seconds))
                .putHeader("webhook-signature", Signature.of(hook.secret(), id, seconds, body));
        String user = hook.url().getUserInfo();
        if (user != null) {
            byte[] credentials = (user.contains(":") ? user : user + ":").getBytes(StandardCharsets.UTF_8);
            options.putHeader(
                    HttpHeaders.AUTHORIZATION, "Basic " + Base64.getEncoder().encodeToString(credentials));
        }
        return options;
    }

    /** Tries one address after the other: a server often listens only on IPv4 or on IPv6. */
    private Future<HttpClientRequest> connect(RequestOptions options, List<InetAddress> addresses, long begun) {
        long left = PATIENCE_MILLIS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
        var server = SocketAddress.inetSocketAddress(new InetSocketAddress(addresses.getFirst(), options.getPort()));
        return client.request(options.setServer(server).setConnectTimeout(Math.max(1, left)))
                .recover(error -> error instanceof SocketException && addresses.size() > 1
                        ? connect(options, addresses.subList(1, addresses.size()), begun)
                        : Future.failedFuture(error));
    }

    private static Future<Posted> send(HttpClientRequest request, String body) {
        Future<HttpClientResponse> answer = request.exceptionHandler(_ -> {}).send(body);
        return answer.compose(response -> response.exceptionHandler(_ -> {}).end())
                .timeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                .transform(ended -> {
                    if (ended.failed()) {
                        request.reset();
                    }
                    return answer.succeeded() ? answer.map(WebhookClient::posted) : Future.failedFuture(ended.cause());
                });
    }

    private static Posted posted(HttpClientResponse response) {
        int status = response.statusCode();
        String outcome = switch (status / 100) {
            case 2 -> PostResult.DELIVERED;
            case 3 -> "redirected";
            default -> "refused";
        };
        String wait = Objects.requireNonNullElse(response.getHeader("Retry-After"), "");
        return new Posted(
                new PostResult(System.currentTimeMillis(), outcome, status),
                Duration.ofSeconds(wait.matches("\\d{1,9}") ? Long.parseLong(wait) : 0));
    }

    private static String outcome(Throwable error) {
        return switch (error) {
            case FaultException known -> known.fault().code();
            case UnknownHostException _ -> "host-unknown";
            case SSLException _ -> "tls-failed";
            case TimeoutException _ -> "timeout";
            default -> "unreachable";
        };
    }
}
