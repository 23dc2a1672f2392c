package datapunk.lake.formats.json;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the names of fields and which ones occurred together, so that equal ones are not made again for each object.
 * It has room for a fixed number of them: later ones take the place of earlier ones.
 */
final class KnownNames {
    /** The names of an empty object. */
    static final Together NONE = new Together(new String[0], FieldNames.NONE, new int[0]);

    private static final int ROOM = 1024;
    private static final int MAX_NAME_BYTES = 64;
    /** Most names whose objects are remembered. */
    static final int MAX_FIELDS = 64;

    private final byte[] @Nullable [] bytes = new byte[ROOM] @Nullable [];
    private final @Nullable String[] texts = new @Nullable String[ROOM];
    private final @Nullable Together[] together = new @Nullable Together[ROOM];

    /**
     * Names that occur in one object.
     *
     * @param written in the order of the object
     * @param names the same in alphabetical order, each of them once
     * @param order for each of {@code names} its index in {@code written}
     */
    record Together(String[] written, FieldNames names, int[] order) {
        /** Whether the others from {@code from} to {@code to} are the same in the same order. */
        boolean are(String[] others, int from, int to) {
            if (to - from != written.length) {
                return false;
            }
            for (int i = 0; i < written.length; i++) {
                if (written[i] != others[from + i] && !written[i].equals(others[from + i])) {
                    return false;
                }
            }
            return true;
        }
    }

    /** The name that these bytes are, if it is known. */
    @Nullable
    String get(byte[] source, int from, int to) {
        int slot = slot(source, from, to);
        byte[] known = bytes[slot];
        return known != null && Arrays.equals(known, 0, known.length, source, from, to) ? texts[slot] : null;
    }

    /** Remembers a name, unless it is long. @return the name, the same object as a constant with this text */
    String put(byte[] source, int from, int to, String name) {
        if (to - from > MAX_NAME_BYTES) {
            return name;
        }
        int slot = slot(source, from, to);
        String constant = name.intern();
        bytes[slot] = Arrays.copyOfRange(source, from, to);
        texts[slot] = constant;
        return constant;
    }

    private static int slot(byte[] source, int from, int to) {
        int hash = to - from;
        for (int i = from; i < to; i++) {
            hash = 31 * hash + source[i];
        }
        return (hash ^ hash >>> 10) & ROOM - 1;
    }

    /** The names of one object, which are these in the order in which it is written. */
    Together together(String[] names, int from, int to) {
        if (to - from > MAX_FIELDS) {
            return sorted(Arrays.copyOfRange(names, from, to));
        }
        int hash = to - from;
        for (int i = from; i < to; i++) {
            if (names[i].length() > MAX_NAME_BYTES) {
                return sorted(Arrays.copyOfRange(names, from, to));
            }
            hash = 31 * hash + names[i].hashCode();
        }
        int slot = (hash ^ hash >>> 10) & ROOM - 1;
        Together known = together[slot];
        if (known == null || !known.are(names, from, to)) {
            known = sorted(Arrays.copyOfRange(names, from, to));
            together[slot] = known;
        }
        return known;
    }

    private static Together sorted(String[] written) {
        FieldNames names = FieldNames.of(List.of(written).stream().distinct().toList());
        var order = new int[names.size()];
        for (int i = 0; i < written.length; i++) {
            order[names.indexOf(written[i])] = i;
        }
        return new Together(written, names, order);
    }
}
