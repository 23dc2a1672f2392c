package datapunk.lake.store.write;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.StoreWriteApi.FileOptions;
import datapunk.lake.bus.store.StoreWriteApi.FileState;
import datapunk.lake.bus.store.StoreWriteApi.OpenFile;
import datapunk.lake.bus.store.StoreWriteApi.ReadSettings;
import datapunk.lake.bus.store.StoreWriteApi.ReaderVersion;
import datapunk.lake.bus.store.group.KnownContents;
import datapunk.lake.model.SelectableKind;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.KindCodes;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.write.LedgerWriter.Running;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/** The readings of contents, within the caller's transaction. */
final class Readings {
    private final Connection connection;
    private final Statements statements;
    private final int shard;

    Readings(Connection connection, int shard) {
        this.connection = connection;
        this.statements = new Statements(connection, Readings.class);
        this.shard = shard;
    }

    /** The readings of a content in the order of their ids; locks them. */
    List<Reading> of(UUID content) throws SQLException {
        List<Reading> readings = new ArrayList<>();
        statements.query("readings", shard, content).forEach(row -> {
            String format = row.getString(2);
            readings.add(new Reading(
                    row.getObject(1, UUID.class),
                    new ReaderVersion(format, row.getInt(3), row.getInt(4)),
                    row.getBoolean(5),
                    row.getBoolean(6),
                    row.getLong(7),
                    row.getLong(8),
                    row.getBoolean(9),
                    StoredJson.counts(row.getString(10)),
                    row.getObject(11) == null
                            ? Optional.empty()
                            : Optional.of(new ReaderVersion(format, row.getInt(11), row.getInt(12))),
                    row.getBoolean(13),
                    KindCodes.of(row.getArray(14)),
                    row.getLong(15),
                    new ReadSettings(StoredJson.options(row.getString(16)), row.getInt(17), row.getInt(18), false),
                    row.getObject(19) == null ? OptionalLong.empty() : OptionalLong.of(row.getLong(19)),
                    KindCodes.of(row.getArray(20)),
                    row.getBoolean(21),
                    row.getBoolean(22)));
        });
        return readings;
    }

    /**
     * Opens a new line of an import's ledger: with the reading that can be continued, or with a new one.
     *
     * @param wishes what the import accepts and leaves out
     */
    FileState open(OpenFile open, Running wishes) throws SQLException {
        Set<SelectableKind> without = wishes.without();
        List<Reading> all = of(open.file());
        if (open.reader().isArchive()) {
            int known = wishes.hasOptions() || open.settings().anew() ? 0 : knownArchive(open, without);
            return known == 0
                    ? begin(open, Map.of(), new Start(open.file(), without, 0, 0, 0))
                    : new FileState(0, true, false, entries(open), Map.of());
        }
        Map<String, String> options = options(open.settings().options(), all);
        int masking = open.settings().masking();
        List<Reading> readings = all.stream()
                .filter(reading -> reading.leavesOut(without) && reading.hasOptions(options))
                .toList();
        for (Reading reading : readings) {
            if (reading.complete()
                    && !open.settings().anew()
                    && reading.isMaskedAs(masking)
                    && reading.suffices(open.reader(), wishes.acceptFewer())) {
                begin(open, options, new Start(reading.id(), without, 0, 0, 0));
                statements.update("line_known", shard, open.id(), open.ordinal(), reading.id());
                return new FileState(reading.records(), true, false);
            }
        }
        for (Reading reading : readings) {
            if (!reading.complete()
                    && reading.reader().equals(open.reader())
                    && reading.settings().masking() == masking) {
                return begin(
                        open,
                        options,
                        reading.running()
                                ? new Start(reading.id(), without, 0, 0, 0)
                                : new Start(
                                        reading.id(),
                                        without,
                                        reading.records(),
                                        reading.rejected(),
                                        reading.leftOut()));
            }
        }
        UUID id = all.isEmpty()
                ? open.file()
                : new Sha256()
                        .add(open.file() + " " + open.id() + " " + open.ordinal())
                        .id();
        return begin(open, options, new Start(id, without, 0, 0, 0));
    }

    /** The options that were asked for; those left open keep their value from the content's earlier reading. */
    private static Map<String, String> options(Map<String, String> asked, List<Reading> readings) {
        Optional<Reading> earlier = readings.stream().max(Comparator.comparing(Reading::complete));
        var options = new HashMap<>(asked);
        options.replaceAll((name, value) ->
                value.isEmpty() ? earlier.map(reading -> reading.option(name)).orElse(FileOptions.AUTO) : value);
        return options;
    }

    /**
     * Where the reading of a content begins or goes on.
     *
     * @param records number of records that are committed already
     * @param rejected how many of them were rejected
     * @param leftOut how many of them were left out
     */
    private record Start(UUID reading, Set<SelectableKind> without, long records, long rejected, long leftOut) {}

    /** Writes the lines of an archive whose entries are all known. @return how many, 0 when it has to be read */
    private int knownArchive(OpenFile open, Set<SelectableKind> without) throws SQLException {
        statements.returnsRow("archive_lock", shard, open.file());
        return statements.update(
                "archive_known",
                shard,
                open.id(),
                open.ordinal(),
                open.path(),
                open.file(),
                open.reader().reader(),
                open.reader().rules(),
                KindCodes.of(without),
                open.settings().masking());
    }

    /** How many positions the entries of an archive take, all of which are written. */
    int entries(OpenFile open) throws SQLException {
        return (int)
                statements.queryLong("archive_entries", open.ordinal(), shard, open.id(), open.ordinal(), open.path());
    }

    private FileState begin(OpenFile open, Map<String, String> options, Start start) throws SQLException {
        statements.update("reading_open", reading(open, options, start).toArray());
        statements.update(
                "line_open",
                shard,
                open.id(),
                open.ordinal(),
                open.file(),
                start.reading(),
                open.path(),
                open.reader().format(),
                open.bytes(),
                start.records(),
                start.records() - start.rejected() - start.leftOut(),
                start.rejected() + start.leftOut(),
                start.leftOut());
        return new FileState(start.records(), false, false, FileState.NOT_WRITTEN, options);
    }

    /**
     * Creates the readings of contents that have none yet. Each gets the id of its content.
     *
     * @throws FaultException {@code content-known} if one of them has a reading after all
     */
    void openNew(List<OpenFile> files, Set<SelectableKind> without) throws SQLException {
        // In the order of their ids, so that two imports of the same files cannot deadlock.
        List<List<Object>> rows = files.stream()
                .sorted(Comparator.comparing(OpenFile::file))
                .map(open -> reading(open, open.settings().options(), new Start(open.file(), without, 0, 0, 0)))
                .toList();
        var contents = statements.uuids(files.stream().map(OpenFile::file).toList());
        if (statements.returnsRow("contents_known", shard, contents)
                || statements.updateEach("reading_open", rows) < files.size()) {
            throw new Fault(Fault.Category.LAKE, "content-known", "Another import has read one of these files.")
                    .exception();
        }
    }

    /** All contents that have a reading, for this import. */
    KnownContents known(UUID importId) throws SQLException {
        var known = new KnownContents(Math.toIntExact(statements.queryLong("line_count", shard, importId)));
        CopyReader.read(
                connection, "select content from reading where shard_key = " + shard, row -> known.add(row.uuid()));
        return known;
    }

    private List<Object> reading(OpenFile open, Map<String, String> options, Start start) {
        ReaderVersion reader = open.reader();
        byte[] head = open.head().getBytes(StandardCharsets.ISO_8859_1);
        return List.of(
                shard,
                start.reading(),
                open.file(),
                reader.format(),
                reader.reader(),
                reader.rules(),
                head.length == 0 ? Optional.empty() : head,
                KindCodes.of(start.without()),
                StoredJson.options(options),
                open.settings().masking(),
                open.settings().oldestCorrect());
    }

    /** Remembers that a newer reading stated less than this one, which stays. */
    void decline(Reading newer, Reading staying) throws SQLException {
        statements.update(
                "reading_declined",
                newer.reader().reader(),
                newer.reader().rules(),
                StoredJson.counts(newer.observations()),
                shard,
                staying.id());
    }

    /** Locks all days that some readings and some streams may change. */
    void lock(Collection<Reading> readings, Collection<Long> streams) throws SQLException {
        var all = new HashSet<>(streams);
        statements
                .query("reading_streams", shard, statements.uuids(ids(readings)))
                .forEach(row -> all.add(row.getLong(1)));
        Locks.streams(connection, shard, all);
    }

    static List<UUID> ids(Collection<Reading> readings) {
        return readings.stream().map(Reading::id).toList();
    }
}
