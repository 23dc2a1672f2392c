package datapunk.lake.formats.media;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** The notes of a film that phones write: a list of names, and a list of values that refer to them. */
final class FilmNotes {
    private static final int HANDLER = 0x68646c72;
    private static final int KEYS = 0x6b657973;
    private static final int VALUES = 0x696c7374;
    private static final int TEXT = 1;
    private final List<String> names = new ArrayList<>();
    private final BiConsumer<String, String> receiver;

    private FilmNotes(BiConsumer<String, String> receiver) {
        this.receiver = receiver;
    }

    /** Passes on the name and value of each note that is a text. @param meta a box of the type {@code meta} */
    static void read(ByteBuffer meta, BiConsumer<String, String> receiver) {
        // In MP4 a version comes first, in QuickTime it does not.
        boolean plain = meta.remaining() >= 8 && meta.getInt(4) == HANDLER;
        Boxes.each(plain ? meta : Boxes.after(4, meta), new FilmNotes(receiver)::box);
    }

    private void box(int type, ByteBuffer box) {
        if (type == KEYS) {
            Boxes.each(Boxes.after(8, box), (_, name) -> names.add(text(name)));
        } else if (type == VALUES) {
            Boxes.each(box, (index, value) -> Boxes.each(value, (_, data) -> value(index, data)));
        }
    }

    private void value(int index, ByteBuffer data) {
        if (data.remaining() >= 8 && data.getInt(data.position()) == TEXT) {
            // Without a list of names, the type of the box is the name.
            String name = index >= 1 && index <= names.size() ? names.get(index - 1) : BoxFile.name(index);
            receiver.accept(name, text(Boxes.after(8, data)));
        }
    }

    private static String text(ByteBuffer box) {
        return StandardCharsets.UTF_8.decode(box.duplicate()).toString();
    }
}
