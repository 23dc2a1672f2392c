package datapunk.lake.formats.outlook.msg;

import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.outlook.mapi.Bytes;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.mapi.PieceStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A compound file: a file system in one file, with <em>storages</em> for folders and <em>streams</em> for files. A stream
 * is a chain of sectors, and an allocation table has the successor of each sector. Streams below 4 KiB are chains of
 * 64-byte pieces instead, which have a table of their own and lie in the stream of the root.
 */
public final class CompoundFile {
    private static final long SIGNATURE = 0xe11ab1a1e011cfd0L;
    private static final int HEADER_BYTES = 512;
    private static final int HEADER_TABLE_SECTORS = 109;
    private static final int ENTRY_BYTES = 128;
    private static final int SMALL_STREAM_BYTES = 4096;
    private static final int PIECE_BYTES = 64;
    private static final int STREAM = 2;

    /** A storage or a stream. The entries of a storage are a binary tree, whose root is its child. */
    record Entry(String name, boolean isStream, int child, int firstSector, long size) {}

    private final SteadyFile file;
    private final long fileSize;
    private final int sectorBytes;
    private final List<Integer> tableSectors = new ArrayList<>();
    private final List<Integer> directorySectors;
    private final List<Integer> pieceTableSectors;
    private final List<Integer> pieceSectors;

    /** Finds the sectors of the directory and the tables, whose contents are read on demand. */
    public CompoundFile(SteadyFile file) throws IOException {
        this.file = file;
        this.fileSize = file.size();
        var header = new Bytes(Bytes.read(file, 0, HEADER_BYTES));
        int shift = header.readShort(30);
        DamageException.require(
                header.readNumber(0, 8) == SIGNATURE && (shift == 9 || shift == 12), "its header is damaged");
        sectorBytes = 1 << shift;
        addTableSectors(header.slice(76, 4 * HEADER_TABLE_SECTORS));
        for (int sector = header.readInt(68), left = header.readInt(72); sector >= 0 && left > 0; left--) {
            var list = new Bytes(Bytes.read(file, locate(sector), sectorBytes));
            addTableSectors(list.slice(0, sectorBytes - 4));
            sector = list.readInt(sectorBytes - 4);
            DamageException.require(left <= fileSize / sectorBytes, "its header is damaged");
        }
        directorySectors = listChain(header.readInt(48));
        pieceTableSectors = listChain(header.readInt(60));
        pieceSectors = listChain(getRoot().firstSector());
    }

    /** Whether a file starts like a compound file. */
    public static boolean hasSignature(ContentHead head) {
        return head.byteAt(0) == 0xd0
                && IntStream.range(0, 8).allMatch(i -> head.byteAt(i) == ((SIGNATURE >>> (8 * i)) & 0xff));
    }

    /** Returns the name of the first entry after the root, or nothing if it lies beyond the head. */
    public static Optional<String> findFirstName(ContentHead head) {
        try {
            var bytes = new Bytes(head.upTo(ContentHead.LENGTH));
            long directory = (bytes.readNumber(48, 4) + 1) << (bytes.readShort(30) == 12 ? 12 : 9);
            int entry = (int) Math.min(directory + ENTRY_BYTES, Integer.MAX_VALUE);
            return Optional.of(bytes.slice(entry, 64).decode(StandardCharsets.UTF_16LE));
        } catch (DamageException _) {
            return Optional.empty();
        }
    }

    private void addTableSectors(Bytes list) throws DamageException {
        for (Bytes sector : list.split(4)) {
            if (sector.readInt(0) >= 0) {
                tableSectors.add(sector.readInt(0));
            }
        }
        DamageException.require(tableSectors.size() <= fileSize / sectorBytes, "its header is damaged");
    }

    Entry getRoot() throws DamageException {
        return toEntry(readEntry(0));
    }

    /** Lists the entries of a storage by their names, in upper case. Many storages can share the same ones. */
    SortedMap<String, Entry> list(Entry storage, ItemBudget budget) throws DamageException {
        SortedMap<String, Entry> entries = new TreeMap<>();
        Set<Integer> seen = new HashSet<>();
        Deque<Integer> open = new ArrayDeque<>(List.of(storage.child()));
        while (!open.isEmpty()) {
            int index = open.pop();
            if (index > 0 && seen.add(index)) {
                budget.spendOnObjects(2);
                Bytes bytes = readEntry(index);
                Entry entry = toEntry(bytes);
                entries.put(entry.name(), entry);
                open.push(bytes.readInt(68));
                open.push(bytes.readInt(72));
            }
        }
        return entries;
    }

    private Bytes readEntry(int index) throws DamageException {
        return read(directorySectors, (long) index * ENTRY_BYTES, ENTRY_BYTES);
    }

    private static Entry toEntry(Bytes bytes) throws DamageException {
        String name = bytes.slice(0, Math.min(bytes.readShort(64), 64))
                .decode(StandardCharsets.UTF_16LE)
                .toUpperCase(Locale.ROOT);
        return new Entry(
                name, bytes.readByte(66) == STREAM, bytes.readInt(76), bytes.readInt(116), bytes.readNumber(120, 4));
    }

    InputStream open(Entry stream) throws DamageException {
        DamageException.require(stream.size() <= fileSize, "a value is longer than the file");
        boolean isSmall = stream.size() < SMALL_STREAM_BYTES;
        return new PieceStream(new PieceStream.Pieces() {
            private int sector = stream.firstSector();
            private long remaining = stream.size();

            @Override
            public @Nullable InputStream next() throws DamageException {
                if (remaining == 0) {
                    return null;
                }
                int length = (int) Math.min(remaining, isSmall ? PIECE_BYTES : sectorBytes);
                Bytes piece = isSmall
                        ? read(pieceSectors, (long) sector * PIECE_BYTES, length)
                        : new Bytes(Bytes.read(file, locate(sector), length));
                remaining -= length;
                sector = remaining == 0 ? sector : findSuccessor(isSmall ? pieceTableSectors : tableSectors, sector);
                return piece.open();
            }
        });
    }

    private List<Integer> listChain(int first) throws DamageException {
        List<Integer> chain = new ArrayList<>();
        for (int sector = first; sector >= 0; sector = findSuccessor(tableSectors, sector)) {
            chain.add(sector);
            DamageException.require(chain.size() <= fileSize / sectorBytes, "a chain of sectors has a loop");
        }
        return chain;
    }

    private int findSuccessor(List<Integer> table, int sector) throws DamageException {
        return read(table, 4L * sector, 4).readInt(0);
    }

    /** Reads a range that lies within one sector of a chain. */
    private Bytes read(List<Integer> chain, long offset, int length) throws DamageException {
        DamageException.require(offset >= 0 && offset / sectorBytes < chain.size(), "a sector is missing");
        return new Bytes(
                Bytes.read(file, locate(chain.get((int) (offset / sectorBytes))) + offset % sectorBytes, length));
    }

    private long locate(int sector) throws DamageException {
        DamageException.require(sector >= 0, "a chain of sectors ends early");
        return (sector + 1L) * sectorBytes;
    }
}
