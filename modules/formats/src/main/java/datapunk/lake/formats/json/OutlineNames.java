package datapunk.lake.formats.json;

import java.nio.charset.StandardCharsets;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The names of a {@link JsonOutline}, as ranges of its bytes. Most small files are only asked for a few names, so nothing is
 * decoded or hashed for that.
 */
final class OutlineNames extends AbstractSet<String> {
    /** With more names, repeated ones included, a hash table is faster. */
    private static final int MAX_SEARCHED = 32;

    private final String bytes;
    private int[] bounds = new int[MAX_SEARCHED];
    private int count;
    private @Nullable Set<String> decoded;

    /** No names yet. The text is UTF-8, with one character for each byte. */
    OutlineNames(String bytes) {
        this.bytes = bytes;
    }

    /** Adds a name. All are added before the set is used. */
    void addRange(int from, int to) {
        if (2 * count == bounds.length) {
            bounds = Arrays.copyOf(bounds, 2 * bounds.length);
        }
        bounds[2 * count] = from;
        bounds[2 * count + 1] = to;
        count++;
    }

    @Override
    public boolean contains(@Nullable Object wanted) {
        if (count > MAX_SEARCHED || !(wanted instanceof String name) || !isAscii(name)) {
            return decoded().contains(wanted);
        }
        for (int i = 0; i < 2 * count; i += 2) {
            if (bounds[i + 1] - bounds[i] == name.length() && bytes.startsWith(name, bounds[i])) {
                return true;
            }
        }
        return false;
    }

    private static boolean isAscii(String name) {
        int all = 0;
        for (int i = 0; i < name.length(); i++) {
            all |= name.charAt(i);
        }
        return all < 0x80;
    }

    @Override
    public Iterator<String> iterator() {
        return decoded().iterator();
    }

    @Override
    public int size() {
        return decoded().size();
    }

    private Set<String> decoded() {
        if (decoded == null) {
            byte[] utf8 = bytes.getBytes(StandardCharsets.ISO_8859_1);
            var names = new HashSet<String>();
            for (int i = 0; i < 2 * count; i += 2) {
                names.add(new String(utf8, bounds[i], bounds[i + 1] - bounds[i], StandardCharsets.UTF_8));
            }
            decoded = Collections.unmodifiableSet(names);
        }
        return decoded;
    }
}
