package datapunk.lake.media.work;

import datapunk.lake.bus.media.MediaStatus;
import datapunk.lake.bus.media.MediaStatus.CopyState;
import datapunk.lake.media.catalogue.Catalogue;
import datapunk.lake.media.catalogue.Source;
import datapunk.lake.media.work.SourceCopy.Mode;
import datapunk.lake.model.Owner;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/** Decides which media are copied: those that cannot be read in place, and those of uploads that will be deleted. */
public final class Copies {
    private static final Logger LOG = Logger.getLogger(Copies.class.getName());
    private static final long RESERVE = 512L << 20;
    private static final int MAX_NAMES = 5;

    private static final String NO_PREVIEW = "No preview could be made before the upload was deleted: ";
    private static final String THUMBNAIL_ONLY = "Only a small thumbnail could be kept of: ";
    private static final String NOT_SAVED = "Not saved before the upload was deleted, because they are damaged: ";
    private static final String NOT_ERASED =
            "Saved unchanged, because their location cannot be removed without loss. The lake never serves it: ";

    private record Packed(Source source, long files, long bytes) {}

    private record Unsaved(Source source, boolean previews, boolean reachable) {}

    private final Workspace workspace;
    private final Catalogue catalogue;
    private final Cleanup cleanup;
    private final AtomicBoolean lackedSpace = new AtomicBoolean();

    /** Copies within this workspace. */
    public Copies(Workspace workspace) {
        this.workspace = workspace;
        this.catalogue = workspace.catalogue();
        this.cleanup = new Cleanup(workspace);
    }

    /** What remains to be copied out of the archives that are still there. Blocks. */
    public MediaStatus.Copy status(Owner owner) throws IOException {
        List<Packed> packed = available(owner);
        long bytes = packed.stream().mapToLong(Packed::bytes).sum();
        long free = freeBytes();
        CopyState state =
                packed.isEmpty() ? CopyState.NONE : fits(bytes, free) ? CopyState.RUNNING : CopyState.NO_SPACE;
        return new MediaStatus.Copy(
                state, packed.stream().mapToLong(Packed::files).sum(), bytes, free);
    }

    /** How many uploads wait for their media to be saved. Blocks. */
    public int unsavedUploads(Owner owner) {
        return unsaved(owner).size();
    }

    /** Whether a copy has been put off for lack of space since the last call. */
    public boolean hasLackedSpace() {
        return lackedSpace.getAndSet(false);
    }

    private List<Packed> available(Owner owner) {
        return packed(owner).stream().filter(one -> isAvailable(one.source())).toList();
    }

    private List<Packed> packed(Owner owner) {
        return catalogue.read(
                "packed",
                row -> new Packed(Source.of(row), row.getLong("files"), row.getLong("length")),
                owner.shard());
    }

    private List<Unsaved> unsaved(Owner owner) {
        return catalogue.read(
                "unsaved",
                row -> new Unsaved(Source.of(row), row.getBoolean("previews"), row.getBoolean("reachable")),
                owner.shard(),
                workspace.places());
    }

    private long freeBytes() throws IOException {
        return Files.getFileStore(
                        Files.createDirectories(workspace.sources().stores().temporary()))
                .getUsableSpace();
    }

    private boolean fits(long bytes, long free) {
        return workspace.sources().stores().originals().shared().isPresent() || bytes <= free - RESERVE;
    }

    /** Copies the packed files that fit. Returns whether there were any. */
    boolean copyPacked(Owner owner) throws IOException {
        boolean any = false;
        for (Packed one : available(owner)) {
            if (!fits(one.bytes(), freeBytes())) {
                lackedSpace.set(true);
            } else {
                LOG.info(() -> "event=media-copy-started files=" + one.files() + " bytes=" + one.bytes());
                report(new SourceCopy(workspace, owner, one.source(), Mode.PACKED).run());
                any = true;
            }
        }
        return any;
    }

    /** Keeps the search for pending copies fast. */
    void settle(Owner owner) {
        int settled;
        do {
            settled = catalogue.write("copy_settle", owner.shard());
        } while (settled > 0);
    }

    /** A bucket that was imported from may be gone for ever, which must not stop the other work. */
    private boolean isAvailable(Source source) {
        try {
            return workspace.sources().isUnchanged(source);
        } catch (IOException _) {
            return false;
        }
    }

    /** Saves the media of uploads that no import keeps, which releases those for deletion. Returns whether there were any. */
    boolean saveUploads(Owner owner) throws IOException {
        List<Unsaved> uploads =
                unsaved(owner).stream().filter(Unsaved::reachable).toList();
        for (Unsaved upload : uploads) {
            Source source = upload.source();
            catalogue.write("remove_succeeded", owner.shard(), source.id(), source.key());
            if (workspace.sources().find(source.path(), source.key()).isPresent()) {
                var result =
                        new SourceCopy(workspace, owner, source, upload.previews() ? Mode.PREVIEWS : Mode.SAVE).run();
                report(result);
                notice(owner, source, upload.previews() ? NO_PREVIEW : NOT_SAVED, result.failed());
                notice(owner, source, upload.previews() ? THUMBNAIL_ONLY : NOT_ERASED, result.imperfect());
            }
            cleanup.removeLocations(owner, List.of(source.id()));
        }
        return !uploads.isEmpty();
    }

    private void notice(Owner owner, Source upload, String opening, List<String> failed) {
        if (!failed.isEmpty()) {
            String more = failed.size() > MAX_NAMES ? " and " + (failed.size() - MAX_NAMES) + " more." : ".";
            String sentence = failed.stream().limit(MAX_NAMES).collect(Collectors.joining(", ", opening, more));
            catalogue.write("copy_notice", owner.shard(), upload.key(), sentence);
        }
    }

    /** Replaces the copies that hold deleted emails or positions. Returns whether there were any. */
    boolean rewrite(Owner owner) throws IOException {
        UUID[] redacted = workspace.redactedInCopies(owner).toArray(UUID[]::new);
        List<Source> dirty = catalogue.read("dirty", Source::of, owner.shard(), redacted);
        for (Source source : dirty) {
            if (workspace.sources().isUnchanged(source)) {
                var result = new SourceCopy(workspace, owner, source, Mode.REWRITE).run();
                report(result);
                if (!result.unchanged()) {
                    cleanup.removeLocations(owner, List.of(source.id()));
                }
            }
        }
        return !dirty.isEmpty();
    }

    private static void report(SourceCopy.Result result) {
        if (!result.failed().isEmpty()) {
            LOG.warning(() -> "event=media-not-copied files=" + result.failed().size());
        }
    }
}
