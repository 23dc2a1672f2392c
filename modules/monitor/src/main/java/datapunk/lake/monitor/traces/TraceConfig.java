package datapunk.lake.monitor.traces;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings for traces.
 *
 * @param slow the duration from which a request is kept
 */
public record TraceConfig(boolean enabled, Duration slow, Optional<Export> export) {
    /** Traces for the page, without export. */
    public static final TraceConfig DEFAULT = new TraceConfig(true, Duration.ofMillis(500), Optional.empty());

    /**
     * An OTLP/HTTP endpoint.
     *
     * @param authorization the value of the Authorization header
     * @param percent the share of traces that is exported
     */
    public record Export(URI url, Optional<String> authorization, int percent) {
        @Override
        public String toString() {
            return url.getScheme() + "://" + url.getHost();
        }
    }
}
