package datapunk.lake.formats.sqlite;

import datapunk.lake.formats.ContentHead;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The schema of a database, as far as it is near the beginning of the file.
 *
 * @param schema the bytes of its pages, one character each
 * @param isComplete whether all of its pages were in reach
 */
public record SqliteHead(String schema, boolean isComplete) {
    static final int HEADER_LENGTH = 100;

    private static final String MAGIC = "SQLite format 3\0";
    private static final int MAX_BYTES = 8 << 20;
    private static final int MIN_PAGE_SIZE = 512;
    private static final int INTERIOR_PAGE = 5;

    /** Whether the content is a write-ahead log. */
    public static boolean isLog(ContentHead head) {
        return head.byteAt(0) == 0x37 && head.byteAt(1) == 0x7f && head.byteAt(2) == 6 && (head.byteAt(3) | 1) == 0x83;
    }

    /** The schema of a content; empty if it is no database. */
    public static Optional<SqliteHead> of(ContentHead head) {
        if (!head.latin1(MAGIC.length()).equals(MAGIC)) {
            return Optional.empty();
        }
        int size = pageSize(ByteBuffer.wrap(head.upTo(HEADER_LENGTH)));
        ByteBuffer first = ByteBuffer.wrap(head.upTo(size));
        if (size == 0 || first.limit() < size) {
            return Optional.of(new SqliteHead("", false));
        }
        var schema = new StringBuilder();
        boolean isComplete = true;
        for (long page : schemaPages(first, size)) {
            byte[] bytes = page > 0 && page * size <= MAX_BYTES ? head.upTo((int) page * size) : new byte[0];
            if (page > 0 && bytes.length >= page * size && schema.length() < MAX_BYTES) {
                schema.append(new String(bytes, (int) (page - 1) * size, size, StandardCharsets.ISO_8859_1));
            } else {
                isComplete = false;
            }
        }
        return Optional.of(new SqliteHead(schema.toString(), isComplete));
    }

    /** The page size in a header, or 0 if it is invalid. */
    static int pageSize(ByteBuffer header) {
        int stated = header.limit() < HEADER_LENGTH ? 0 : header.getChar(16);
        int size = stated == 1 ? 1 << 16 : stated;
        return size >= MIN_PAGE_SIZE && Integer.bitCount(size) == 1 ? size : 0;
    }

    /** The first page, or its children if the schema has outgrown it. */
    private static List<Long> schemaPages(ByteBuffer first, int size) {
        if (first.get(HEADER_LENGTH) != INTERIOR_PAGE) {
            return List.of(1L);
        }
        List<Long> pages = new ArrayList<>(List.of((long) first.getInt(HEADER_LENGTH + 8)));
        int pointers = HEADER_LENGTH + 12;
        int end = Math.min(size, pointers + (2 * first.getChar(HEADER_LENGTH + 3)));
        for (int at = pointers; at < end; at += 2) {
            int cell = first.getChar(at);
            pages.add(cell + Integer.BYTES <= size ? (long) first.getInt(cell) : 0L);
        }
        return Collections.unmodifiableList(pages);
    }

    /** Whether it has a table of this name. A row of the schema starts with the type and twice the name. */
    public boolean hasTable(String name) {
        return schema.contains("table" + name + name);
    }
}
