package datapunk.lake.ingest.statement;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.StatementApi.PreviewColumn;
import datapunk.lake.bus.ingest.StatementApi.PreviewRow;
import datapunk.lake.bus.ingest.StatementApi.StatementPreview;
import datapunk.lake.formats.ContentVisitor;
import datapunk.lake.formats.MappedTableReader.TableOutline;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.StatementOptions;
import datapunk.lake.formats.StatementOptions.Column;
import datapunk.lake.ingest.source.InputFile;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.SourceRecord;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reads one table of a file as a statement, and skips everything else. It keeps the first payments and counts the rest. */
final class PreviewVisitor implements ContentVisitor, Sink {
    private static final int ROWS = 5;
    private static final Duration LIMIT = Duration.ofSeconds(25);

    private final String path;
    private final ReadOptions asked;
    private final long deadline = System.nanoTime() + LIMIT.toNanos();
    private final List<PreviewRow> rows = new ArrayList<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private Optional<TableOutline> table = Optional.empty();
    private long payments;
    private long rejected;

    /** Ends the walk through an archive once the table has been read. */
    private static final class TableReadException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    PreviewVisitor(String path, ReadOptions asked) {
        this.path = path;
        this.asked = asked;
    }

    /** Reads the file that is or contains the table. Blocks. */
    StatementPreview read(InputFile file) throws IOException {
        try {
            file.accept(this);
        } catch (TableReadException _) {
            // The rest of the archive does not matter.
        }
        TableOutline found = table.orElseThrow(() -> Fault.user(
                        "option-invalid",
                        asked.statement().columns().isEmpty()
                                ? "This file is no table with dates and amounts."
                                : "This file is no table with those columns.")
                .exception());
        Map<String, String> roles = new HashMap<>();
        found.columns()
                .forEach(
                        column -> roles.putIfAbsent(column.name(), column.role().code()));
        List<PreviewColumn> columns = found.headers().stream()
                .map(name -> new PreviewColumn(name, roles.getOrDefault(name, "")))
                .toList();
        return new StatementPreview(columns, rows, payments, rejected, List.copyOf(notes));
    }

    @Override
    public boolean hasMapping(String content, Function<List<Column>, Optional<TableOutline>> outline) {
        if (!content.equals(path)) {
            return false;
        }
        table = outline.apply(asked.statement().columns());
        return table.isPresent();
    }

    @Override
    public Optional<Sink> enter(ContentInfo info) {
        boolean isWanted = !info.isUnread()
                && (path.startsWith(info.path() + "!/") || (path.equals(info.path()) && table.isPresent()));
        return isWanted ? Optional.of(this) : Optional.empty();
    }

    @Override
    public ReadOptions options(ContentInfo info) {
        StatementOptions statement = asked.statement();
        List<Column> columns = statement.columns().isEmpty()
                ? table.map(TableOutline::columns).orElse(List.of())
                : statement.columns();
        return new ReadOptions(
                asked.zone(),
                asked.dateOrder(),
                asked.encoding(),
                new StatementOptions(columns, statement.currency(), statement.account(), statement.decimalMark()));
    }

    @Override
    public void leave(ContentInfo info, Outcome outcome) {
        if (info.path().equals(path)) {
            throw new TableReadException();
        }
    }

    @Override
    public void progress(long bytes) {
        if (System.nanoTime() - deadline > 0) {
            throw Fault.user(
                            "option-invalid",
                            "This file is too large for a preview. Extract the table, or a part of it, and import that.")
                    .exception();
        }
    }

    @Override
    public void record(SourceRecord record) {
        if (payments++ < ROWS && record instanceof ItemRecord item) {
            var fields = new JsonObject(item.attributes());
            rows.add(new PreviewRow(
                    item.texts().title(),
                    item.texts().body(),
                    fields.getString("bookedOn"),
                    fields.getString("amount"),
                    fields.getString("currency"),
                    fields.getString("status"),
                    fields.getString("account")));
        }
    }

    @Override
    public void count(String name, long count) {}

    @Override
    public void reject(String reason, String field, long position, String fragment) {
        rejected++;
    }

    @Override
    public void partial(String why) {
        notes.add(why);
    }

    @Override
    public void assumed(String sentence) {
        notes.add(sentence);
    }
}
