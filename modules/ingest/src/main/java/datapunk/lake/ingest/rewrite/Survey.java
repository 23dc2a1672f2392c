package datapunk.lake.ingest.rewrite;

import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.removal.RewriteApi;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.ContentVisitor;
import datapunk.lake.formats.ContentVisitor.ContentInfo;
import datapunk.lake.formats.ContentVisitor.Outcome;
import datapunk.lake.formats.ExportFiles;
import datapunk.lake.formats.FilePass;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.MappedTableReader.TableOutline;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.SilentSink;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.StatementOptions.Column;
import datapunk.lake.formats.WorkspaceException;
import datapunk.lake.formats.archive.FileEdit;
import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.ingest.source.InputFile;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.export.ExportLayout;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the contents of one kept file that may have deleted data, and collects the edits that take it out. */
final class Survey implements ContentVisitor, Closeable {
    private static final Set<String> ARCHIVES = Set.of("zip", "tgz", "tar");

    /** SQLite keeps recent and former pages of a database in these files. */
    static final List<String> DATABASE_LOGS = List.of("-wal", "-shm", "-journal");

    private record Open(Optional<RewriteApi.Line> line, ContentScreen screen) {}

    private final InputFile file;
    private final ImportReport report;
    private final ContentScreen.Rules rules;
    private final CrashGuard guard;
    private final Path folder;
    private final Map<String, Open> open = new HashMap<>();
    private final Map<String, FileEdit> edits = new HashMap<>();
    private final List<RewriteApi.Cut> cuts = new ArrayList<>();
    private final Set<String> logs = new HashSet<>();
    private final Set<String> damaged = new HashSet<>();
    private @Nullable ExportFiles export;

    /** Keeps its temporary files in {@code folder}. */
    Survey(InputFile file, ImportReport report, ContentScreen.Rules rules, CrashGuard guard, Path folder) {
        this.file = file;
        this.report = report;
        this.rules = rules;
        this.guard = guard;
        this.folder = folder;
    }

    /** The edits by path, after the walk. */
    Map<String, FileEdit> edits() {
        for (String log : logs) {
            if (edits.containsKey(log.substring(0, log.lastIndexOf('-')))) {
                edits.put(log, new FileEdit.Remove());
            }
        }
        return edits;
    }

    List<RewriteApi.Cut> cuts() {
        return cuts;
    }

    @Override
    public Optional<Sink> enter(ContentInfo info) {
        if (info.isUnread()) {
            return Optional.empty();
        }
        if (ARCHIVES.contains(info.format()) || info.format().equals(ExportLayout.ORIGINALS)) {
            return Optional.of(new SilentSink());
        }
        Optional<RewriteApi.Line> line = report.find(file, info);
        if (line.filter(known -> known.isClean() && known.format().equals(info.format()))
                .isPresent()) {
            return Optional.empty();
        }
        UUID reading = line.map(RewriteApi.Line::reading).orElseGet(UUID::randomUUID);
        try {
            open.put(info.path(), new Open(line, new ContentScreen(rules, reading, folder)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        report.marks().open(line.map(RewriteApi.Line::content).orElse(reading), info, findOptions(info));
        return Optional.of(new SilentSink());
    }

    private Map<String, String> findOptions(ContentInfo info) {
        return Optional.ofNullable(open.get(info.path()))
                .flatMap(Open::line)
                .filter(line -> line.format().equals(info.format()))
                .map(RewriteApi.Line::options)
                .orElse(Map.of());
    }

    @Override
    public ReadOptions options(ContentInfo info) {
        return ReadOptions.parse(findOptions(info));
    }

    @Override
    public void read(ContentInfo info, FormatReader reader, Content content, Sink ignored) throws IOException {
        int archive = info.path().lastIndexOf("!/");
        String path = archive < 0 ? content.path() : info.path().substring(0, archive + 2) + content.path();
        if (reader.format().equals(ExportLayout.ORIGINALS)) {
            readOriginal(path, content);
            return;
        }
        var sink = new FileSink(
                Objects.requireNonNull(open.get(info.path())),
                new ScreenedFile(path, reader.format(), report.isSynced()));
        if (export == null) {
            export = report.exports().find(file);
        }
        UUID id = file.identifyForGuard(reader, path);
        FilePass guarded = (bytes, into) -> guard.read(id, reader::read, bytes, into, () -> false);
        try {
            report.marks().read(info, guarded, content.within(export), sink);
        } catch (WorkspaceException e) {
            throw new UncheckedIOException(e);
        } catch (IOException e) {
            damaged.add(info.path());
            throw e;
        }
        if (sink.isDamaged) {
            damaged.add(info.path());
        }
        guard.leaveFile();
    }

    /** An import passes over the originals in a lake's export, but they have the same data as its records. */
    private void readOriginal(String path, Content content) throws IOException {
        if (path.endsWith(ExportLayout.ORIGINALS + "/" + ExportLayout.CHECKSUMS)) {
            // It comes last, and would name the deleted files.
            if (edits.keySet().stream().anyMatch(edited -> edited.contains(ExportLayout.ORIGINALS + "/"))) {
                edits.put(path, new FileEdit.Remove());
            }
            return;
        }
        String name = "originals/" + ExportLayout.unescapeName(content.name());
        try {
            Path copy = Files.createTempFile(folder, "original", "");
            Files.copy(content.bytes(), copy, StandardCopyOption.REPLACE_EXISTING);
            InputFile original = file.withSameReaders(new StoreWriteApi.InputPath(copy.toString(), name, false));
            try (var survey = new Survey(original, report, rules, guard, folder)) {
                original.accept(survey);
                survey.edits().forEach((inner, edit) -> edits.put(path + inner.substring(name.length()), edit));
            }
            Files.delete(copy);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void leave(ContentInfo info, Outcome outcome) {
        Open left = open.remove(info.path());
        if (left == null) {
            return;
        }
        try (ContentScreen screen = left.screen()) {
            // What this reading has missed would be lost, or would stay although it is deleted.
            if (damaged.contains(info.path())
                    && left.line().filter(RewriteApi.Line::isIntact).isPresent()) {
                throw new IOException("A part of it cannot be read as it was in its import.");
            }
            add(info, left.line(), screen.finish());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void add(ContentInfo info, Optional<RewriteApi.Line> line, Map<ScreenedFile, FileEdit> found) {
        Map<String, Long> losses = Map.of();
        for (var edit : found.entrySet()) {
            edits.put(edit.getKey().path(), edit.getValue());
            losses = edit.getKey().addLosses(losses, info.isWholeFolder());
        }
        if (!found.isEmpty() && line.isPresent()) {
            boolean isReplaced = !info.isWholeFolder()
                    && (edits.get(info.path()) instanceof FileEdit.Replace
                            || edits.get(info.path()) instanceof FileEdit.Remove);
            var reader = new RewriteApi.LastReader(info.format(), info.version());
            cuts.add(new RewriteApi.Cut(
                    line.get().content(), losses, Optional.of(reader).filter(_ -> isReplaced)));
        }
    }

    @Override
    public void noteFile(String path) {
        if (DATABASE_LOGS.stream().anyMatch(path::endsWith)) {
            logs.add(path);
        }
    }

    @Override
    public boolean hasMapping(String path, Function<List<Column>, Optional<TableOutline>> outline) {
        return report.hasMapping(file, path);
    }

    @Override
    public boolean isRemovedDocument(String path, long size, ContentHead head) {
        return report.marks().isRemovedDocument(path, size, head);
    }

    @Override
    public boolean isRequested() {
        return false;
    }

    @Override
    public void progress(long bytes) {
        rules.store().throwIfCancelled();
        guard.advanceTo(bytes);
    }

    @Override
    public void close() throws IOException {
        for (Open left : open.values()) {
            left.screen().close();
        }
    }

    private static final class FileSink implements Sink {
        private final ContentScreen screen;
        private final ScreenedFile file;
        private boolean isDamaged;

        FileSink(Open content, ScreenedFile file) {
            this.screen = content.screen();
            this.file = file;
        }

        @Override
        public void record(SourceRecord record) {
            file.addStart(record.position());
            screen.add(file, record);
        }

        @Override
        public void count(String name, long count) {}

        @Override
        public void reject(String reason, String field, long position, String fragment) {
            file.addStart(position);
            isDamaged |= reason.equals(CrashGuard.SET_ASIDE);
        }

        @Override
        public void partial(String why) {}

        @Override
        public void edits(List<String> lines) {}

        @Override
        public void addAreas(List<String> lines) {}
    }
}
