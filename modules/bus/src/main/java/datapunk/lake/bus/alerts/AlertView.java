package datapunk.lake.bus.alerts;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.json.JsonField;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * An alert as users see it.
 *
 * @param rule such as {@code device-silent}
 * @param ends when it resolved, or when its silence ends
 */
public record AlertView(
        UUID id,
        String rule,
        Severity severity,
        State state,
        Instant started,
        @JsonField(hidden = true) Optional<Instant> ends,
        AlertParameters parameters,
        @JsonField(inline = true) Text text)
        implements BusMessage {
    /** How urgent an alert is. */
    public enum Severity {
        WARNING,
        /** The lake does not accept data, or soon will not. */
        CRITICAL
    }

    /** Whether an alert asks for attention. */
    public enum State {
        FIRING,
        /** Hidden until it resolves. */
        DISMISSED,
        /** Hidden until a time. */
        SILENCED,
        RESOLVED
    }

    /**
     * The English text.
     *
     * @param advice what to do
     */
    public record Text(String title, String detail, String advice) {}

    /** Names the end after the state. */
    @JsonField(inline = true)
    Map<String, Instant> describeEnd() {
        return ends.map(time -> Map.of(state == State.RESOLVED ? "resolved" : "silenced_until", time))
                .orElse(Map.of());
    }
}
