package datapunk.lake.web.api;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The header which says that a response may lack the changes since some time. */
public final class StaleHeader {
    private StaleHeader() {}

    /** Also forbids caching, because a browser that kept the header would still show it when nothing is missing. */
    public static void write(HttpServerResponse response, Instant since) {
        response.putHeader(
                        "Lake-Stale-Since",
                        since.truncatedTo(ChronoUnit.SECONDS).toString())
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
    }
}
