package datapunk.lake.web.oidc;

import datapunk.lake.bus.FaultException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ConnectionPoolTooBusyException;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.TrustOptions;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;

/**
 * Sends requests to the provider, with limits on their number, duration and size. The HTTP client inside
 * vertx-auth-oauth2 has none of these limits, and does not report the status of a failed request.
 */
final class ProviderHttp {
    private static final int TIMEOUT_MILLIS = 8_000;
    private static final int MAX_KILOBYTES = 256;
    private static final int MAX_CONNECTIONS = 4;
    private static final int MAX_WAITING = 64;

    private final HttpClient client;

    /** The status of a response, and its body if that is a JSON object. */
    record Reply(int status, Optional<JsonObject> json) {}

    ProviderHttp(Vertx vertx, Optional<TrustOptions> trust) {
        var options = new HttpClientOptions().setConnectTimeout(TIMEOUT_MILLIS).setKeepAlive(false);
        trust.ifPresent(options::setTrustOptions);
        this.client = vertx.createHttpClient(
                options, new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS).setMaxWaitQueueSize(MAX_WAITING));
    }

    /** Fetches a JSON object. */
    Future<JsonObject> get(String url) {
        return send(new RequestOptions().setAbsoluteURI(url), Optional.empty())
                .map(reply -> reply.json()
                        .filter(_ -> reply.status() == 200)
                        .orElseThrow(() -> ProviderFaults.invalid("Expected a JSON object from " + url
                                + ", but got another response with status " + reply.status()
                                + ". Check lake.oidc.issuer.")));
    }

    /** Fetches a resource with an access token. */
    Future<Reply> getWithToken(String url, String token) {
        var options = new RequestOptions().setAbsoluteURI(url).putHeader(HttpHeaders.AUTHORIZATION, "Bearer " + token);
        return send(options, Optional.empty());
    }

    /** Posts a form, with HTTP Basic authentication if there are credentials. */
    Future<Reply> post(String url, Optional<String> credentials, Map<String, String> form) {
        var options = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setAbsoluteURI(url)
                .putHeader(HttpHeaders.CONTENT_TYPE, HttpHeaders.APPLICATION_X_WWW_FORM_URLENCODED);
        credentials
                .map(text -> Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)))
                .ifPresent(encoded -> options.putHeader(HttpHeaders.AUTHORIZATION, "Basic " + encoded));
        return send(
                options,
                Optional.of(form.entrySet().stream()
                        .map(field -> field.getKey() + "=" + encode(field.getValue()))
                        .collect(Collectors.joining("&"))));
    }

    /** Encodes a value of a form. */
    static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    private Future<Reply> send(RequestOptions options, Optional<String> body) {
        options.setConnectTimeout(TIMEOUT_MILLIS)
                .putHeader(HttpHeaders.ACCEPT, "application/json")
                .putHeader(HttpHeaders.USER_AGENT, "Datapunk-Lake");
        return client.request(options)
                .compose(request -> exchange(request, body))
                .recover(error -> Future.failedFuture(toFault(error)));
    }

    private static Future<Reply> exchange(HttpClientRequest request, Optional<String> body) {
        request.exceptionHandler(_ -> {});
        return body.map(request::send)
                .orElseGet(request::send)
                .compose(ProviderHttp::read)
                .timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .onFailure(_ -> request.connection().close());
    }

    private static Future<Reply> read(HttpClientResponse response) {
        int status = response.statusCode();
        response.exceptionHandler(_ -> {});
        if (status >= 500 || status == 429) {
            return Future.failedFuture(ProviderFaults.unreachable("it responded with status " + status));
        }
        Promise<Reply> reply = Promise.promise();
        Buffer body = Buffer.buffer();
        response.handler(chunk -> {
            if (body.length() + chunk.length() <= MAX_KILOBYTES * 1024) {
                body.appendBuffer(chunk);
            } else {
                reply.tryFail(ProviderFaults.invalid("The provider's response exceeds " + MAX_KILOBYTES + " KB."));
            }
        });
        response.end().onComplete(_ -> reply.tryComplete(new Reply(status, parse(body))), reply::tryFail);
        return reply.future();
    }

    private static Optional<JsonObject> parse(Buffer body) {
        try {
            return Json.decodeValue(body) instanceof JsonObject object ? Optional.of(object) : Optional.empty();
        } catch (DecodeException e) {
            return Optional.empty();
        }
    }

    private static FaultException toFault(Throwable error) {
        return switch (error) {
            case FaultException known -> known;
            case ConnectionPoolTooBusyException _ -> ProviderFaults.unreachable("too many sign-ins are waiting");
            case UnknownHostException _ -> ProviderFaults.unreachable("its host name was not found");
            case TimeoutException _ -> ProviderFaults.unreachable("it did not respond in time");
            case SSLException _ ->
                ProviderFaults.invalid("The TLS connection to the provider failed. Check its certificate, and set"
                        + " lake.oidc.ca if a private authority has signed it.");
            default -> ProviderFaults.unreachable("the connection failed");
        };
    }
}
