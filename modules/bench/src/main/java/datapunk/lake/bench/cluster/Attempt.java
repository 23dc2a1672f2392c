package datapunk.lake.bench.cluster;

import java.time.Duration;
import java.time.Instant;

/**
 * One request as its client saw it.
 *
 * @param point the time of the point that was sent, in seconds, which identifies it; 0 for a read
 * @param detail the response, unless it succeeded
 */
record Attempt(String host, Kind kind, long point, Instant begun, Instant ended, Outcome outcome, String detail) {
    /** What was requested. */
    enum Kind {
        HTTP,
        MQTT,
        READ
    }

    /** How it ended. */
    enum Outcome {
        /** A 2xx or a PUBACK. */
        OK,
        /** A 503 with Retry-After, or a closed MQTT connection. */
        REFUSED,
        /** Any other response, or none. */
        FAILED
    }

    boolean isAcknowledgedWrite() {
        return kind != Kind.READ && outcome == Outcome.OK;
    }

    double seconds() {
        return Duration.between(begun, ended).toNanos() / 1e9;
    }
}
