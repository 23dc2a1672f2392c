package datapunk.lake.formats;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The beginning of a content, at most 64 KiB, from which its format is recognised.
 * Only as much is read and decoded as somebody asks for: {@link #startsWith} needs no more than the first bytes.
 */
public final class ContentHead {
    /** Largest number of bytes. */
    public static final int LENGTH = 64 * 1024;

    private static final int BYTE_ORDER_MARK = 0xef;

    private final Supplier<byte[]> more;
    private IntFunction<byte[]> beyond = _ -> whole();
    private byte[] bytes;
    private boolean whole;
    private String name = "";
    private String path = "";
    private @Nullable String text;
    private @Nullable Object finding;

    /** A head of these first bytes. */
    public ContentHead(byte[] bytes) {
        this(bytes.clone(), () -> new byte[0]);
        this.whole = true;
    }

    /** A head that begins with these bytes. @param more reads the whole head, when it is needed */
    ContentHead(byte[] first, Supplier<byte[]> more) {
        this.bytes = first;
        this.more = more;
    }

    /** The same. @param beyond see {@link #upTo} */
    ContentHead(byte[] first, Supplier<byte[]> more, IntFunction<byte[]> beyond) {
        this(first, more);
        this.beyond = beyond;
    }

    /**
     * The first bytes of the content, also beyond the head, for formats that only their end identifies. They are held in
     * memory until the content is read, and must not be changed. A head that was stored has no more than itself.
     */
    public byte[] upTo(int max) {
        return beyond.apply(max);
    }

    /** Sets the name of its file from a path, and returns this head. */
    public ContentHead named(String path) {
        this.path = path;
        name = path.substring(path.lastIndexOf('/') + 1);
        return this;
    }

    /**
     * The name of its file, or empty. Only for formats whose bytes cannot identify them, such as Fitbit's series, which all
     * have the same shape.
     */
    public String name() {
        return name;
    }

    /** The path that {@link #name} is from, or empty. */
    public String path() {
        return path;
    }

    /** A head that {@link #latin1} wrote. */
    public static ContentHead ofLatin1(String text) {
        return new ContentHead(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** The first bytes as text of one character each (ISO 8859-1). @param max most bytes */
    public String latin1(int max) {
        byte[] all = max <= bytes.length ? bytes : whole();
        return new String(all, 0, Math.min(max, all.length), StandardCharsets.ISO_8859_1);
    }

    /** The bytes as a content of their own. */
    public InputStream stream() {
        return new ByteArrayInputStream(whole());
    }

    /** Number of bytes; less than {@link #LENGTH} when the content is shorter. */
    public int size() {
        return whole().length;
    }

    /** The byte at this offset, 0 to 255, or -1 beyond the end. */
    public int byteAt(int offset) {
        byte[] all = offset < bytes.length ? bytes : whole();
        return offset < all.length ? all[offset] & 0xff : -1;
    }

    /** Whether the text starts with this character of ASCII. */
    public boolean startsWith(char c) {
        int at = bytes.length > 0 && (bytes[0] & 0xff) == BYTE_ORDER_MARK ? 3 : 0;
        while (at < bytes.length && (bytes[at] == ' ' || bytes[at] >= '\t' && bytes[at] <= '\r')) {
            at++;
        }
        return at < bytes.length ? bytes[at] == c : text().indexOf(c) == 0;
    }

    /** The bytes as text, UTF-8 with a byte order mark and leading white space removed. */
    public String text() {
        String known = text;
        if (known == null) {
            String decoded = new String(whole(), StandardCharsets.UTF_8);
            known = (decoded.startsWith("\uFEFF") ? decoded.substring(1) : decoded).stripLeading();
            text = known;
        }
        return known;
    }

    /**
     * What a closer look at the head finds. Several readers want to know the same of it, so the last finding is kept.
     *
     * @param kind class of the finding
     */
    public <T> T look(Class<T> kind, Function<ContentHead, T> look) {
        if (!kind.isInstance(finding)) {
            finding = look.apply(this);
        }
        return kind.cast(finding);
    }

    private byte[] whole() {
        if (!whole) {
            bytes = more.get();
            whole = true;
        }
        return bytes;
    }
}
