package datapunk.lake.media.work;

import datapunk.lake.bus.FaultException;
import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.media.catalogue.Location;
import datapunk.lake.media.catalogue.Source;
import datapunk.lake.media.image.MetadataEraser;
import datapunk.lake.media.image.Renderer;
import datapunk.lake.media.source.EntryWalker;
import datapunk.lake.media.source.SourceGuard;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.LocalCopy;
import datapunk.lake.objects.Scratch;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.zip.ZipException;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/** Copies media out of one source, in one walk. What an earlier attempt has copied is skipped. */
final class SourceCopy {
    private static final int BUFFER = 64 * 1024;
    private static final int PREVIEW_SIZE = 2048;

    /** What is copied. */
    enum Mode {
        /** The files that cannot be read in place. */
        PACKED,
        /** All files, because the source will be deleted. */
        SAVE,
        /** Previews of photos and videos, emails with documents, and documents except the texts of an archive or folder. */
        PREVIEWS,
        /** All files of a copy that holds deleted data. */
        REWRITE
    }

    /**
     * The outcome of a walk.
     *
     * @param failed the names of the files that could not be copied
     * @param imperfect the names of those that were copied with a deleted position, or whose preview is a thumbnail
     * @param unchanged whether the copy is the source itself
     */
    record Result(List<String> failed, List<String> imperfect, boolean unchanged) {}

    private final Workspace workspace;
    private final Owner owner;
    private final Source source;
    private final Mode mode;
    private final Remaining plainFiles = new Remaining(0, EntryWalker.FIRST_OFFICE_FILE);
    private final Remaining officeFiles =
            new Remaining(EntryWalker.FIRST_OFFICE_FILE, EntryWalker.FIRST_CONTAINED_FILE);
    private final Remaining containedFiles = new Remaining(EntryWalker.FIRST_CONTAINED_FILE, Long.MAX_VALUE);
    private final List<String> failed = new ArrayList<>();
    private final List<String> imperfect = new ArrayList<>();
    private final List<UUID> unerased = new ArrayList<>();
    private final byte[] buffer = new byte[BUFFER];
    private Set<UUID> redacted = Set.of();
    private Set<UUID> emailsWithDocuments = Set.of();

    SourceCopy(Workspace workspace, Owner owner, Source source, Mode mode) {
        this.workspace = workspace;
        this.owner = owner;
        this.source = source;
        this.mode = mode;
    }

    Result run() throws IOException {
        if (plainFiles.peek() == null && officeFiles.peek() == null && containedFiles.peek() == null) {
            return new Result(List.of(), List.of(), false);
        }
        redacted = workspace.redactedInCopies(owner);
        if (mode == Mode.PREVIEWS) {
            emailsWithDocuments = Set.copyOf(
                    workspace.catalogue().read("copy_emails", row -> row.getUUID(0), owner.shard(), source.id()));
        }
        try (var writer = new CopyWriter(workspace, owner);
                Scratch scratch = workspace.scratch();
                CrashGuard guard = workspace.guard(false);
                LocalCopy local = workspace.sources().fetch(source)) {
            if (source.origin() == Source.Origin.COPY) {
                try (var content = new BufferedInputStream(Files.newInputStream(local.path()))) {
                    copyEntry(0, content, scratch.path(), writer);
                }
            } else {
                EntryWalker.walk(
                        local.path(),
                        source.name(),
                        scratch.path(),
                        SourceGuard.of(guard, source),
                        (entry, content) -> copyEntry(entry.number(), content, scratch.path(), writer));
            }
            plainFiles.skipBefore(Long.MAX_VALUE);
            officeFiles.skipBefore(Long.MAX_VALUE);
            containedFiles.skipBefore(Long.MAX_VALUE);
            writer.flush();
            if (!unerased.isEmpty()) {
                workspace.catalogue().write("copy_unerased", owner.shard(), unerased.toArray(UUID[]::new));
            }
            return new Result(failed, imperfect, writer.hasWritten(source));
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    /** The locations in a range of entries that are still to be copied, in the order of the walk. */
    private final class Remaining {
        private final Deque<Location> page = new ArrayDeque<>();
        private final long first;
        private final long end;
        private @Nullable Location last;
        private boolean exhausted;

        Remaining(long first, long end) {
            this.first = first;
            this.end = end;
        }

        private @Nullable Location peek() {
            if (page.isEmpty() && !exhausted) {
                page.addAll(workspace
                        .catalogue()
                        .read(
                                "copy_page",
                                Location::of,
                                owner.shard(),
                                source.id(),
                                last == null ? first : last.entry(),
                                last == null ? -1 : last.start(),
                                mode == Mode.PACKED,
                                mode == Mode.REWRITE));
                page.removeIf(location -> location.entry() >= end);
                last = page.peekLast();
                exhausted = page.isEmpty();
            }
            return page.peekFirst();
        }

        /** Gives up the locations that the walk has passed, because their entry is damaged. */
        private void skipBefore(long entry) {
            for (Location next = peek(); next != null && next.entry() < entry; next = peek()) {
                fail(page.removeFirst());
            }
        }
    }

    private void fail(Location location) {
        failed.add(location.name());
        workspace
                .catalogue()
                .write("copy_skip", owner.shard(), source.id(), location.item(), location.entry(), location.start());
    }

    /** Only a failure to read is an {@link IOException}, which the walk takes for damage. */
    private void copyEntry(long entry, InputStream content, Path folder, CopyWriter writer) throws IOException {
        Remaining remaining = entry < EntryWalker.FIRST_OFFICE_FILE
                ? plainFiles
                : entry < EntryWalker.FIRST_CONTAINED_FILE ? officeFiles : containedFiles;
        remaining.skipBefore(entry);
        long position = 0;
        for (Location next = remaining.peek(); next != null && next.entry() == entry; next = remaining.peek()) {
            if (mode != Mode.PREVIEWS || next.isVisual() || isAlwaysSaved(next)) {
                content.skipNBytes(next.start() - position);
                Path file = folder.resolve("file");
                extract(content, next, file);
                position = next.start() + next.length();
                store(next, file, writer);
            }
            remaining.page.removeFirst();
        }
    }

    private boolean isAlwaysSaved(Location location) {
        if (location.isMail()) {
            return emailsWithDocuments.contains(location.item());
        }
        return location.isDocument()
                && !(location.type().startsWith("text/") && location.where().contains("/"));
    }

    private void extract(InputStream content, Location location, Path file) throws IOException {
        IOException damage = null;
        try (OutputStream out = Files.newOutputStream(file)) {
            if (!location.isMail()) {
                Scratch.requireSpace(file, location.length(), "copy " + location.name());
            }
            for (long left = location.length(); left > 0 && damage == null; left -= BUFFER) {
                int length = (int) Math.min(left, BUFFER);
                damage = read(content, length);
                out.write(buffer, 0, length);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (damage != null) {
            throw damage;
        }
        if (!location.isMail() && content.read() >= 0) { // also makes a zip check its CRC
            throw new ZipException("the entry is longer than it was");
        }
    }

    private @Nullable IOException read(InputStream content, int length) {
        try {
            IOUtils.readFully(content, buffer, 0, length);
            return null;
        } catch (IOException e) {
            return e;
        }
    }

    private void store(Location location, Path file, CopyWriter writer) {
        try {
            if (location.isMail()) {
                writer.addMail(location, file);
            } else if (mode == Mode.PREVIEWS && location.isVisual()) {
                Optional<Path> preview = preview(location, file);
                if (preview.isPresent()) {
                    writer.addPreview(location, preview.get());
                }
            } else if (location.erased() || !redacted.contains(location.item())) {
                writer.addCopy(location, file, location.erased());
            } else if (erase(location, file)) {
                writer.addCopy(location, file, true);
            } else {
                // This may be the only copy. It is erased, or refused, each time that it is served.
                imperfect.add(location.name());
                unerased.add(location.item());
                writer.addCopy(location, file, false);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<Path> preview(Location location, Path file) throws IOException {
        var input = new Renderer.Input(file, location.type());
        Files.deleteIfExists(input.output());
        if (workspace
                .renderer()
                .render(List.of(input), Renderer.Target.of(PREVIEW_SIZE, true))
                .isEmpty()) {
            if (Renderer.hasOnlyThumbnail(input)) {
                imperfect.add(location.name());
            }
            return Optional.of(input.output());
        }
        fail(location);
        return Optional.empty();
    }

    /** Removes the metadata of a file, unless that would lose some of its content. */
    private boolean erase(Location location, Path file) throws IOException {
        if (!MetadataEraser.keepsContent(file, location.type())) {
            return false;
        }
        try {
            Files.deleteIfExists(new Renderer.Input(file, location.type()).output());
            new MetadataEraser(workspace.renderer()).erase(file, location.type());
            return true;
        } catch (FaultException _) {
            return false;
        }
    }
}
