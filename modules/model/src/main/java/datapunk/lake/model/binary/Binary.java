package datapunk.lake.model.binary;

import datapunk.lake.model.Feed;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/** Writes values as bytes and reads them back. The tail outlives an update of the lake, so the forms never change. */
public final class Binary {
    private Binary() {}

    /** Writes an item without its feed and kind. */
    public static void item(DataOutputStream out, Item item) throws IOException {
        id(out, item.id());
        id(out, item.payload());
        optional(out, item.span().start());
        optional(out, item.span().end());
        bytes(out, item.shape().map(Shape::ewkb).orElse(new byte[0]));
        text(out, item.texts().title());
        text(out, item.texts().body());
        texts(out, item.texts().people());
        texts(out, item.texts().links());
        texts(out, item.texts().media());
        text(out, item.attributes());
        out.writeBoolean(item.parent().isPresent());
        if (item.parent().isPresent()) {
            id(out, item.parent().get());
        }
        out.writeLong(item.position());
    }

    /** Reads an item of this feed and kind. */
    public static Item item(DataInputStream in, Feed feed, ObservationKind kind) throws IOException {
        UUID id = id(in);
        UUID payload = id(in);
        var span = new Span(optional(in), optional(in));
        byte[] ewkb = bytes(in);
        Optional<Shape> shape = ewkb.length == 0 ? Optional.empty() : Optional.of(Shape.ofEwkb(ewkb));
        var texts = new Texts(text(in), text(in), texts(in), texts(in), texts(in));
        String attributes = text(in);
        Optional<UUID> parent = in.readBoolean() ? Optional.of(id(in)) : Optional.empty();
        return new Item(id, payload, feed, kind, span, shape, texts, attributes, parent, in.readLong());
    }

    /** Writes an id. */
    public static void id(DataOutputStream out, UUID id) throws IOException {
        out.writeLong(id.getMostSignificantBits());
        out.writeLong(id.getLeastSignificantBits());
    }

    /** Reads an id. */
    public static UUID id(DataInputStream in) throws IOException {
        return new UUID(in.readLong(), in.readLong());
    }

    /** Writes a number that may be absent. */
    public static void optional(DataOutputStream out, OptionalLong number) throws IOException {
        out.writeBoolean(number.isPresent());
        out.writeLong(number.orElse(0));
    }

    /** Reads a number that may be absent. */
    public static OptionalLong optional(DataInputStream in) throws IOException {
        boolean present = in.readBoolean();
        long number = in.readLong();
        return present ? OptionalLong.of(number) : OptionalLong.empty();
    }

    /** Writes bytes with their number. */
    public static void bytes(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    /** Reads bytes with their number. */
    public static byte[] bytes(DataInputStream in) throws IOException {
        return in.readNBytes(in.readInt());
    }

    /** Writes a text. */
    public static void text(DataOutputStream out, String text) throws IOException {
        bytes(out, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Reads a text. */
    public static String text(DataInputStream in) throws IOException {
        return new String(bytes(in), StandardCharsets.UTF_8);
    }

    private static void texts(DataOutputStream out, List<String> texts) throws IOException {
        out.writeInt(texts.size());
        for (String text : texts) {
            text(out, text);
        }
    }

    private static List<String> texts(DataInputStream in) throws IOException {
        int size = in.readInt();
        List<String> texts = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            texts.add(text(in));
        }
        return texts;
    }
}
