package datapunk.lake.ingest.statement;

import datapunk.lake.bus.store.RereadApi.StatementReading;
import datapunk.lake.bus.store.StoreWriteApi.FileOptions;
import datapunk.lake.formats.MappedTableReader.TableOutline;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.StatementOptions;
import datapunk.lake.formats.StatementOptions.Column;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the read options for the tables of one import. What the user gives now comes first, then what the same file was
 * read with, and then what the newest file with the same header was read with. So a mapping is confirmed once, and holds
 * for next month's export. It is used by the reading thread.
 */
public final class StatementMappings {
    private static final String COLUMNS = ReadOptions.Option.COLUMNS.key();

    private final FileOptions given;
    private final Supplier<List<StatementReading>> store;
    private @Nullable List<StatementReading> earlier;
    private TableChoice last = new TableChoice("", Map.of(), false);

    /** The options of a table, and whether some of them come from another file. */
    private record TableChoice(String path, Map<String, String> options, boolean isInherited) {}

    /** Creates the mappings of an import. The store lists the account's readings of statements, the newest first. */
    public StatementMappings(FileOptions given, Supplier<List<StatementReading>> store) {
        this.given = given;
        this.store = store;
    }

    /** Chooses the options of a table. See {@link ContentVisitor#hasMapping}. */
    public boolean choose(
            String path, Supplier<UUID> content, Function<List<Column>, Optional<TableOutline>> describe) {
        Map<List<Column>, Optional<TableOutline>> known = new HashMap<>();
        Function<Map<String, String>, Optional<TableOutline>> outline =
                options -> known.computeIfAbsent(parseColumns(options), describe);
        Map<String, String> asked = new HashMap<>(given.findValues(path));
        if (!parseColumns(asked).isEmpty() && outline.apply(asked).isEmpty()) {
            asked.remove(COLUMNS); // They are meant for another table of the import.
        }
        List<StatementReading> fitting = listEarlier().stream()
                .filter(reading -> outline.apply(reading.options()).isPresent())
                .toList();
        Optional<StatementReading> own = fitting.stream()
                .filter(reading -> reading.content().equals(content.get()))
                .findFirst();
        Optional<StatementReading> model = own.or(() -> fitting.stream()
                .filter(reading -> !reading.layout().isEmpty()
                        && outline.apply(reading.options())
                                .orElseThrow()
                                .layout()
                                .equals(reading.layout()))
                .findFirst());
        var options = new HashMap<>(model.map(StatementReading::options).orElse(Map.of()));
        options.keySet().removeAll(asked.keySet());
        boolean isInherited =
                own.isEmpty() && options.values().stream().anyMatch(value -> !value.equals(FileOptions.AUTO));
        options.putAll(asked);
        if (model.isPresent()
                || !last.path().equals(path)
                || asked.containsKey(COLUMNS)) { // Each reader of tables asks in turn.
            last = new TableChoice(path, options, isInherited);
        }
        return !parseColumns(options).isEmpty();
    }

    /** Returns the options that were chosen for the table that is opened next. */
    public Map<String, String> getOptions(String path) {
        return last.path().equals(path) ? last.options() : given.findValues(path);
    }

    /** Whether that table is read with options of another file. */
    public boolean isInherited(String path) {
        return last.path().equals(path) && last.isInherited();
    }

    /** Whether a table that was a document before may be a statement now. */
    public boolean mayTakeDocuments(boolean isReread) {
        return given.values().containsKey(COLUMNS)
                || (isReread
                        && listEarlier().stream()
                                .anyMatch(reading ->
                                        !parseColumns(reading.options()).isEmpty()));
    }

    private List<StatementReading> listEarlier() {
        if (earlier == null) {
            earlier = store.get();
        }
        return earlier;
    }

    private static List<Column> parseColumns(Map<String, String> options) {
        String text = options.getOrDefault(COLUMNS, FileOptions.AUTO);
        return text.equals(FileOptions.AUTO) ? List.of() : StatementOptions.parseColumns(text);
    }
}
