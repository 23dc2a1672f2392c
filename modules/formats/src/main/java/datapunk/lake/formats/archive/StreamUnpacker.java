package datapunk.lake.formats.archive;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;

/**
 * Unpacks an archive from front to back without using its directory. This works for tar archives, nested ones and
 * truncated ones.
 */
public final class StreamUnpacker {
    static final String EMPTY =
            "This looks like a zip archive but contains no files. Download it again and import it unmodified.";

    private StreamUnpacker() {}

    /**
     * Passes every entry to the visitor.
     *
     * @param packing {@link Packing#ZIP} or {@link Packing#TAR}
     * @return a sentence that says why the end was not reached, or empty
     */
    public static Optional<String> unpack(Packing packing, InputStream in, UnpackGuard guard, EntryVisitor visitor) {
        // Not closed: the underlying stream belongs to the caller, and the archive stream itself only uses memory.
        ArchiveInputStream<? extends ArchiveEntry> archive = packing == Packing.TAR
                ? new TarArchiveInputStream(in, "UTF-8")
                : new ZipArchiveInputStream(in, "UTF-8", true, false, true);
        long complete = 0;
        while (true) {
            ArchiveEntry entry;
            try {
                entry = UnpackGuard.wrapFailures(archive::getNextEntry);
                if (entry != null) {
                    guard.countEntry();
                }
            } catch (ArchiveLimitException e) {
                return Optional.of(String.valueOf(e.getMessage()));
            } catch (IOException e) {
                return Optional.of(broken(complete));
            }
            if (entry == null) {
                return complete == 0 && packing == Packing.ZIP ? Optional.of(EMPTY) : Optional.empty();
            }
            visit(archive, entry, guard, visitor);
            if (guard.tripped().isPresent()) {
                return guard.tripped();
            }
            complete++;
        }
    }

    private static String broken(long complete) {
        return "The archive is truncated or damaged after " + complete + (complete == 1 ? " entry" : " entries")
                + ". Everything before that was kept. Download it again to get the rest.";
    }

    private static void visit(
            ArchiveInputStream<? extends ArchiveEntry> archive,
            ArchiveEntry entry,
            UnpackGuard guard,
            EntryVisitor visitor) {
        Optional<String> refusal = refusal(archive, entry);
        if (refusal.isPresent()) {
            visitor.visitRefused(entry.getName(), entry.getSize(), refusal.get());
        } else if (!entry.isDirectory()) {
            long packed = entry instanceof ZipArchiveEntry zip ? Math.max(zip.getCompressedSize(), 0) : 0;
            visitor.visitFile(entry.getName(), entry.getSize(), guard.watch(archive, packed));
        }
    }

    private static Optional<String> refusal(ArchiveInputStream<? extends ArchiveEntry> archive, ArchiveEntry entry) {
        Optional<String> name = EntryNameCheck.refusal(entry.getName());
        if (name.isPresent()) {
            return name;
        }
        return switch (entry) {
            case TarArchiveEntry tar -> tarRefusal(tar);
            case ZipArchiveEntry zip ->
                zipRefusal(
                        zip.isUnixSymlink(),
                        zip.getGeneralPurposeBit().usesEncryption(),
                        ((ZipArchiveInputStream) archive).canReadEntryData(zip));
            default -> Optional.empty();
        };
    }

    private static Optional<String> tarRefusal(TarArchiveEntry entry) {
        if (entry.isSymbolicLink() || entry.isLink()) {
            return Optional.of("This is a link to another file and was not followed.");
        }
        boolean device = entry.isCharacterDevice() || entry.isBlockDevice() || entry.isFIFO();
        return device ? Optional.of("This is a device file and was not opened.") : Optional.empty();
    }

    /** Why an entry of a zip is refused, if it is. @param readable whether its compression is known */
    static Optional<String> zipRefusal(boolean link, boolean encrypted, boolean readable) {
        if (link) {
            return Optional.of("This is a link to another file and was not followed.");
        }
        if (encrypted) {
            return Optional.of("This file is encrypted. Extract the archive with its password and import the files.");
        }
        return readable
                ? Optional.empty()
                : Optional.of(
                        "This file uses an unsupported compression method. Extract the archive and import the files.");
    }
}
