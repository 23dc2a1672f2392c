package datapunk.lake.store.day;

import datapunk.lake.model.Feed;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.hash.Hash64;
import datapunk.lake.model.hash.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The observations of one kind and feed, which are what can be equal to each other.
 *
 * @param id the same on every machine: 64 bits for fixes, 32 for all others
 * @param live whether a device sends them, so that its days grow a few at a time
 */
public record Stream(long id, ObservationKind kind, boolean live) {

    /** A stored stream. @param kind code of its kind @param feed name of its feed */
    public static Stream of(long id, String kind, String feed) {
        return new Stream(id, ObservationKind.of(kind).orElseThrow(), Feed.isLive(feed));
    }

    /** The stream of a feed. */
    public static Stream of(Feed feed, ObservationKind kind) {
        if (kind == ObservationKind.FIX) {
            return new Stream(Hash64.of(feed.name()), kind, Feed.isLive(feed.name()));
        }
        byte[] name = (feed.name() + "/" + kind.code()).getBytes(StandardCharsets.UTF_8);
        return new Stream(ByteBuffer.wrap(new Sha256().add(name).bytes()).getInt(), kind, Feed.isLive(feed.name()));
    }
}
