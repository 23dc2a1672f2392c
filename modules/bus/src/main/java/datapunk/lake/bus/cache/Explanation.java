package datapunk.lake.bus.cache;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.json.JsonField;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;

/**
 * Why the answer to a question is cached or not.
 *
 * @param question the question in words
 * @param region where its answer is kept
 * @param resident whether it is in memory
 * @param bytes its size, if it is in memory
 * @param sentence the reason, for a person
 * @param events what happened to it lately, newest first
 */
public record Explanation(
        String question, String region, boolean resident, OptionalLong bytes, String sentence, List<Event> events)
        implements BusMessage {
    public Explanation {
        events = List.copyOf(events);
    }

    /** Something that happened to the answer. @param sentence with the figures that decided */
    public record Event(
            Instant at,
            @JsonField(value = "what", hyphens = true) AnswerEventKind kind,
            String sentence) {}

    /** What can happen to an answer. */
    public enum AnswerEventKind {
        LOADED,
        WARMED,
        EVICTED,
        INVALIDATED,
        EXPIRED,
        NOT_KEPT
    }
}
