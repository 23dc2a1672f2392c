package datapunk.lake.edge.outbound;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.live.WebhookApi.PostResult;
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
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TrustOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;

/**
 * Posts JSON. It connects to the very address that it has checked, follows no redirect, and keeps nothing of a response
 * but its status.
 */
public final class Poster {
    /** The limit for each of three steps: resolving the name, connecting, and the response. */
    private static final int TIMEOUT_MILLIS = 8_000;

    private static final Fault FORBIDDEN = Fault.user(
            "address-forbidden",
            "Webhooks cannot use this address. Link-local addresses are always blocked, and only the"
                    + " owner can use private network addresses.");

    private final Vertx vertx;
    private final HttpClient client;

    /**
     * A client of this Vert.x.
     *
     * @param trust the certificate authorities; empty for those that Java trusts
     */
    public Poster(Vertx vertx, Optional<TrustOptions> trust) {
        var options =
                new HttpClientOptions().setConnectTimeout(TIMEOUT_MILLIS / 2).setKeepAliveTimeout(2);
        trust.ifPresent(options::setTrustOptions);
        this.vertx = vertx;
        this.client = vertx.createHttpClient(
                options, new PoolOptions().setHttp1MaxSize(20).setMaxWaitQueueSize(100));
    }

    /**
     * How a request went.
     *
     * @param retryAfter how long the receiver wants to be left alone
     */
    public record Posted(PostResult result, Duration retryAfter) {}

    /** The URL without user and password. */
    public static String withoutCredentials(URI url) {
        return url.toString().replaceFirst("^(https?://)[^/?#]*@", "$1");
    }

    /** Posts a body; never fails. Credentials in the URL are sent as Basic authentication. */
    public Future<Posted> post(URI url, Predicate<InetAddress> allowed, Map<String, String> headers, String body) {
        return resolve(url, allowed)
                .compose(addresses -> connect(options(url, headers), addresses, System.nanoTime()))
                .compose(request -> send(request, body))
                .otherwise(error ->
                        new Posted(new PostResult(System.currentTimeMillis(), outcome(error), 0), Duration.ZERO));
    }

    /** The allowed addresses of a host; fault {@code address-forbidden}. The system also knows {@code .local} names. */
    public Future<List<InetAddress>> resolve(URI url, Predicate<InetAddress> allowed) {
        return vertx.executeBlocking(() -> allowedAddresses(url, allowed), false)
                .timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .map(Objects::requireNonNull);
    }

    private static List<InetAddress> allowedAddresses(URI url, Predicate<InetAddress> allowed)
            throws UnknownHostException {
        List<InetAddress> addresses = Arrays.stream(InetAddress.getAllByName(url.getHost()))
                .filter(allowed)
                .toList();
        if (addresses.isEmpty()) {
            throw FORBIDDEN.exception();
        }
        return addresses;
    }

    private static RequestOptions options(URI url, Map<String, String> headers) {
        var options = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setAbsoluteURI(withoutCredentials(url))
                .setFollowRedirects(false)
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                .putHeader(HttpHeaders.USER_AGENT, "Datapunk-Lake");
        headers.forEach(options::putHeader);
        String user = url.getUserInfo();
        if (user != null) {
            byte[] credentials = (user.contains(":") ? user : user + ":").getBytes(StandardCharsets.UTF_8);
            options.putHeader(
                    HttpHeaders.AUTHORIZATION, "Basic " + Base64.getEncoder().encodeToString(credentials));
        }
        return options;
    }

    /** Tries one address after the other: a server often listens only on IPv4 or on IPv6. */
    private Future<HttpClientRequest> connect(RequestOptions options, List<InetAddress> addresses, long begun) {
        long left = TIMEOUT_MILLIS - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
        var server = SocketAddress.inetSocketAddress(new InetSocketAddress(addresses.getFirst(), options.getPort()));
        return client.request(options.setServer(server).setConnectTimeout(Math.max(1, left)))
                .recover(error -> error instanceof SocketException && addresses.size() > 1
                        ? connect(options, addresses.subList(1, addresses.size()), begun)
                        : Future.failedFuture(error));
    }

    private static Future<Posted> send(HttpClientRequest request, String body) {
        Future<HttpClientResponse> answer = request.exceptionHandler(_ -> {}).send(body);
        return answer.compose(response -> response.exceptionHandler(_ -> {}).end())
                .timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .transform(ended -> {
                    if (ended.failed()) {
                        request.reset();
                    }
                    return answer.succeeded() ? answer.map(Poster::posted) : Future.failedFuture(ended.cause());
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

    /** The code of {@link PostResult#outcome} for a connection that failed. */
    public static String outcome(Throwable error) {
        return switch (error) {
            case FaultException known -> known.fault().code();
            case UnknownHostException _ -> "host-unknown";
            case SSLException _ -> "tls-failed";
            case TimeoutException _ -> "timeout";
            default -> "unreachable";
        };
    }
}
