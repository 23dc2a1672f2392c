package datapunk.lake.ingest.rewrite;

import datapunk.lake.bus.store.removal.RewriteApi;
import datapunk.lake.formats.ContentVisitor;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.MappedTableReader;
import datapunk.lake.ingest.marks.ImportMarks;
import datapunk.lake.ingest.source.InputExports;
import datapunk.lake.ingest.source.InputFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** How the contents of an import were read, and what keeps removed items out of them. */
final class ImportReport {
    private final FormatReaders readers;
    private final ImportMarks marks;
    private final boolean isSynced;
    private final InputExports exports;
    private final Map<UUID, RewriteApi.Line> byContent = new HashMap<>();
    private final Map<String, RewriteApi.Line> byPath = new HashMap<>();

    ImportReport(RewriteApi.Task task, FormatReaders readers, ContentScreen.Rules rules) {
        this.readers = readers;
        this.isSynced = task.isSynced();
        this.marks = new ImportMarks(rules.store().owner(), rules.store(), rules.transformer());
        this.exports = new InputExports(task.inputs(), rules.store()::throwIfCancelled);
        for (RewriteApi.Line line : task.lines()) {
            byContent.put(line.content(), line);
            byPath.put(line.path(), line);
        }
    }

    ImportMarks marks() {
        return marks;
    }

    boolean isSynced() {
        return isSynced;
    }

    InputExports exports() {
        return exports;
    }

    /** The line of a content, unless the import did not reach it. */
    Optional<RewriteApi.Line> find(InputFile file, ContentVisitor.ContentInfo info) {
        boolean isLooseFolder = info.isWholeFolder() && !info.path().contains("!/");
        return isLooseFolder ? Optional.ofNullable(byPath.get(info.path())) : find(file, info.path());
    }

    private Optional<RewriteApi.Line> find(InputFile file, String path) {
        try {
            return Optional.ofNullable(byContent.get(file.contentId(path)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether a table was read with columns that the user has named. */
    boolean hasMapping(InputFile file, String path) {
        return find(file, path)
                .flatMap(line -> readers.named(line.format()))
                .filter(MappedTableReader.class::isInstance)
                .isPresent();
    }
}
