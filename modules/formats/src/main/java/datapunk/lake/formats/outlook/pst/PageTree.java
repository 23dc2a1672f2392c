package datapunk.lake.formats.outlook.pst;

import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.formats.outlook.mapi.Bytes;
import datapunk.lake.formats.outlook.mapi.DamageException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.io.function.IOConsumer;

/**
 * One of the two B-trees of a PST. A page has 512 bytes, and its entries start with their key. Those of an inner page
 * end with the offset of the page that has the keys from theirs on.
 *
 * <p>The checksums of pages are not checked, so that one wrong byte does not lose all that lies below it. Each block has
 * its own ID and checksum, which show whether a page has led to the right place.
 */
final class PageTree {
    static final int BLOCKS = 0x80;
    static final int NODES = 0x81;

    private static final int PAGE_BYTES = 512;
    private static final int MAX_CACHED_PAGES = 4096;
    private static final int MAX_LEVEL = 8;

    private record Page(int level, List<Bytes> entries) {}

    private final SteadyFile file;
    private final int width;
    private final int type;
    private final long root;
    private final Map<Long, Page> cache = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Page> eldest) {
            return size() > MAX_CACHED_PAGES;
        }
    };

    PageTree(SteadyFile file, int width, int type, long root) {
        this.file = file;
        this.width = width;
        this.type = type;
        this.root = root;
    }

    Optional<Bytes> find(long key) throws DamageException {
        Page page = readPage(root, MAX_LEVEL + 1);
        while (true) {
            Bytes last = null;
            for (Bytes entry : page.entries()) {
                if (readKey(entry) > key) {
                    break;
                }
                last = entry;
            }
            if (last == null || page.level() == 0) {
                return last != null && readKey(last) == key ? Optional.of(last) : Optional.empty();
            }
            page = readPage(last.readNumber(2 * width, width), page.level());
        }
    }

    /** Passes on every entry in the order of the keys, and returns the number of pages that could not be read. */
    int visitAll(IOConsumer<Bytes> visitor) throws IOException {
        var walk = new Walk(visitor);
        walk.visit(root, MAX_LEVEL + 1);
        return walk.damagedPages;
    }

    private final class Walk {
        private final IOConsumer<Bytes> visitor;
        /** Pages that point to the same ones many times could otherwise make a small file take for ever. */
        private long remainingPages;

        private int damagedPages;

        Walk(IOConsumer<Bytes> visitor) throws IOException {
            this.visitor = visitor;
            this.remainingPages = file.size() / PAGE_BYTES;
        }

        void visit(long offset, int parentLevel) throws IOException {
            Page page;
            try {
                DamageException.require(remainingPages-- > 0, "the index has a loop");
                page = readPage(offset, parentLevel);
            } catch (DamageException _) {
                damagedPages++;
                return;
            }
            for (Bytes entry : page.entries()) {
                if (page.level() == 0) {
                    visitor.accept(entry);
                } else {
                    visit(entry.readNumber(2 * width, width), page.level());
                }
            }
        }
    }

    /** The ID of a node has four bytes, even where it is stored in eight. */
    private long readKey(Bytes entry) throws DamageException {
        return entry.readNumber(0, type == NODES ? 4 : width);
    }

    private Page readPage(long offset, int parentLevel) throws DamageException {
        Page page = cache.get(offset);
        if (page == null) {
            var bytes = new Bytes(Bytes.read(file, offset, PAGE_BYTES));
            int counts = width == 8 ? 488 : 496;
            int trailer = width == 8 ? 496 : 500;
            int entryBytes = bytes.readByte(counts + 2);
            int level = bytes.readByte(counts + 3);
            int leastBytes = type == NODES && level == 0 ? 3 * width + 4 : 3 * width;
            DamageException.require(
                    bytes.readByte(trailer) == type && entryBytes >= leastBytes, "a page of the index is damaged");
            page = new Page(
                    level, bytes.slice(0, bytes.readByte(counts) * entryBytes).split(entryBytes));
            cache.put(offset, page);
        }
        DamageException.require(page.level() < parentLevel, "the index has a loop");
        return page;
    }
}
