package datapunk.lake.model;

import java.util.Optional;
import java.util.UUID;

/**
 * A sparse observation: one row in the lake.
 *
 * @param id first 16 bytes of SHA-256 over feed and natural key
 * @param payload first 16 bytes of SHA-256 over everything else; two payloads with one id are two observations
 * @param feed source family
 * @param kind what it is
 * @param span when, UTC
 * @param shape where, if known
 * @param texts what it says in words
 * @param attributes JSON object with the source's own names
 * @param parent id of the observation it is nested in
 * @param position byte offset of the record in its file
 */
public record Item(
        UUID id,
        UUID payload,
        Feed feed,
        ObservationKind kind,
        Span span,
        Optional<Shape> shape,
        Texts texts,
        String attributes,
        Optional<UUID> parent,
        long position)
        implements Observation {
    /** Returns the same item at another position. */
    public Item withPosition(long other) {
        return new Item(id, payload, feed, kind, span, shape, texts, attributes, parent, other);
    }

    /** Returns the same item under another ID. */
    public Item withId(UUID other) {
        return new Item(other, payload, feed, kind, span, shape, texts, attributes, parent, position);
    }
}
