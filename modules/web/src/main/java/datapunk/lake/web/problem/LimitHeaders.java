package datapunk.lake.web.problem;

import datapunk.lake.edge.Allowance;
import datapunk.lake.edge.LimitException;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;

/** Tells a sender how much it may still send. */
public final class LimitHeaders {
    private LimitHeaders() {}

    /** Adds the headers to the answer of a request that may go on. @throws LimitException if it may not */
    public static void require(HttpServerResponse response, Allowance allowance) {
        if (!allowance.granted()) {
            throw new LimitException(allowance);
        }
        put(response, allowance);
    }

    static void put(HttpServerResponse response, Allowance allowance) {
        String limit = Long.toString(allowance.rate().requests());
        String seconds = Long.toString(allowance.resetSeconds());
        response.putHeader("RateLimit-Limit", limit)
                .putHeader("RateLimit-Remaining", Long.toString(allowance.remaining()))
                .putHeader("RateLimit-Reset", seconds)
                .putHeader(
                        "RateLimit-Policy",
                        limit + ";w=" + allowance.rate().window().toSeconds());
        if (!allowance.granted()) {
            response.putHeader(HttpHeaders.RETRY_AFTER, seconds);
        }
    }
}
