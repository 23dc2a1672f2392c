package datapunk.lake.ingest.transform;

import datapunk.lake.model.Feed;
import datapunk.lake.model.Item;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.Texts;
import datapunk.lake.model.Utf8Encoder;
import datapunk.lake.model.hash.KnownItem;
import datapunk.lake.model.hash.Sha256;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Converts item records into items, whose ids are hashes. Not thread-safe. */
final class ItemMapper {
    private final Sha256 sha256 = new Sha256();
    private final Utf8Encoder encoder = new Utf8Encoder();
    private ByteBuffer hashed = ByteBuffer.allocate(1 << 12);
    private @Nullable Parent lastParent;

    /** Most consecutive messages are in the same conversation. */
    private record Parent(Feed feed, String key, Optional<UUID> id) {}

    /** The item that a record states. */
    Item toItem(ItemRecord r) {
        return new Item(
                id(r.feed(), r.key()),
                KnownItem.payload(r.key()).orElseGet(() -> payload(r)),
                r.feed(),
                r.kind(),
                r.span(),
                r.shape(),
                r.texts(),
                r.attributes(),
                r.parent().isPresent() ? parentId(r.feed(), r.parent().get()) : Optional.empty(),
                r.position());
    }

    private Optional<UUID> parentId(Feed feed, String key) {
        if (lastParent == null
                || !lastParent.key().equals(key)
                || !lastParent.feed().equals(feed)) {
            lastParent = new Parent(feed, key, Optional.of(id(feed, key)));
        }
        return lastParent.id();
    }

    private UUID id(Feed feed, String key) {
        return KnownItem.id(key).orElseGet(() -> hashKey(feed, key));
    }

    private UUID hashKey(Feed feed, String key) {
        text(feed.name());
        text(key);
        return hash();
    }

    private UUID payload(ItemRecord r) {
        text(r.kind().code());
        instant(r.span().start());
        instant(r.span().end());
        byte[] shape = r.shape().isPresent() ? r.shape().get().ewkb() : new byte[0];
        bytes(shape, shape.length);
        text(r.attributes());
        text(r.parent().orElse(""));
        if (!r.texts().equals(Texts.NONE)) {
            texts(r.texts());
        }
        return hash();
    }

    /** The hash of everything that was added since the last one. */
    private UUID hash() {
        UUID id = sha256.add(hashed.array(), hashed.position()).id();
        hashed.clear();
        return id;
    }

    private void texts(Texts texts) {
        text(texts.title());
        text(texts.body());
        list(texts.people());
        list(texts.links());
        list(texts.media());
    }

    private void list(List<String> list) {
        number(list.size());
        for (int i = 0; i < list.size(); i++) {
            text(list.get(i));
        }
    }

    private void instant(OptionalLong instant) {
        room(1).put((byte) (instant.isPresent() ? 1 : 0));
        number(instant.orElse(0));
    }

    private void text(String text) {
        ByteBuffer utf8 = encoder.encode(text);
        bytes(utf8.array(), utf8.limit());
    }

    /** Adds the length first, so that no two lists of parts give the same bytes. */
    private void bytes(byte[] bytes, int length) {
        number(length);
        room(length).put(bytes, 0, length);
    }

    private void number(long value) {
        room(Long.BYTES).putLong(value);
    }

    private ByteBuffer room(int bytes) {
        if (hashed.remaining() < bytes) {
            hashed = ByteBuffer.allocate(Math.max(2 * hashed.capacity(), hashed.position() + bytes))
                    .put(hashed.flip());
        }
        return hashed;
    }
}
