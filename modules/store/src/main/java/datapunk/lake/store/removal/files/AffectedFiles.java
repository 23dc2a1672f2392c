package datapunk.lake.store.removal.files;

import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.bus.store.removal.deletion.DeletionReport.Action;
import datapunk.lake.bus.store.removal.deletion.DeletionReport.AffectedFile;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.DeletedTime;
import datapunk.lake.store.removal.files.ImportInputs.Input;
import java.io.File;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the imported files that contain deleted positions or items, and marks those uploads for removal that the user's choice
 * allows. Any other file is never touched. Runs within the caller's transaction.
 */
public final class AffectedFiles {
    private static final int MAX_NAMES = 5;
    private static final Contents ONE_PHOTO = new Contents(Map.of(KindGroup.PHOTOS.code(), 1L), false, true);

    private final Connection connection;
    private final Statements statements;
    private final int shard;
    private final Map<String, AffectedFile> found = new HashMap<>();
    private final List<String> dropped = new ArrayList<>();
    private final List<String> declined = new ArrayList<>();
    private final List<String> emptied = new ArrayList<>();
    private Predicate<Contents> expendable = Contents::locationOnly;

    /** For one deletion, or one import, of this account. */
    public AffectedFiles(Connection connection, int shard) {
        this.connection = connection;
        this.statements = new Statements(connection, AffectedFiles.class);
        this.shard = shard;
    }

    /** Applies a deletion to all imports, and returns the files that contain its positions. */
    public List<AffectedFile> ofDeletion(DeletedTime time, OriginalsPolicy policy) throws SQLException {
        var media = RedactedMedia.read(connection, shard, List.of(time));
        return of(statements.query("affected_imports", shard, time.start(), time.end()), media, policy);
    }

    /** Returns the files of the readings that had deleted items. By default, only uploads with nothing else go. */
    public List<AffectedFile> ofItems(String[] entries, Set<UUID> readings, RedactedMedia media, OriginalsPolicy policy)
            throws SQLException {
        expendable = Contents::deletedOnly;
        List<AffectedFile> files =
                of(statements.query("reading_imports", shard, statements.uuids(readings)), media, policy);
        statements.update("remember_uploads", emptied.toArray(String[]::new), shard, entries);
        return files;
    }

    /** Lists the files of some readings as if all were kept, and changes nothing. */
    public List<AffectedFile> list(Set<UUID> readings) throws SQLException {
        var media = RedactedMedia.read(connection, shard, List.of());
        return find(
                statements.query("reading_imports", shard, statements.uuids(readings)), media, OriginalsPolicy.KEEP);
    }

    private List<AffectedFile> of(Statements.Query query, RedactedMedia media, OriginalsPolicy policy)
            throws SQLException {
        List<AffectedFile> files = find(query, media, policy);
        DeletedFileNames.erase(connection, shard);
        return files;
    }

    private List<AffectedFile> find(Statements.Query query, RedactedMedia media, OriginalsPolicy policy)
            throws SQLException {
        Map<UUID, Set<Integer>> imports = new LinkedHashMap<>();
        query.forEach(row -> imports.put(
                row.getObject(1, UUID.class), Set.of((Integer[]) row.getArray(2).getArray())));
        for (var affected : imports.entrySet()) {
            collect(affected.getKey(), affected.getValue(), _ -> policy, media);
        }
        return drop();
    }

    /** Applies earlier deletions to an import that has just ended, with their default choice of files. */
    public void ofImport(UUID importId, List<DeletedTime> deleted) throws SQLException {
        new AffectedFiles(connection, shard).ofDeletedItems(importId);
        ofDeletedPeriods(importId, deleted);
        DeletedFileNames.erase(connection, shard);
    }

    private void ofDeletedItems(UUID importId) throws SQLException {
        Set<Integer> lines = new HashSet<>(statements.queryList("item_lines", Integer.class, shard, importId));
        if (lines.isEmpty()) {
            return;
        }
        expendable = Contents::deletedOnly;
        Set<String> known = new HashSet<>(statements.queryList("known_uploads", String.class, shard, importId, shard));
        var inputs = ImportInputs.read(connection, shard, importId);
        for (LedgerLine folder : inputs.folders()) {
            // The photos of a folder share one line, and deleted ones have no name by which to find their file.
            List<Input> files = inputs.filesOf(folder).stream()
                    .filter(file -> known.contains(file.key()))
                    .toList();
            files.forEach(file -> add(file, ONE_PHOTO, OriginalsPolicy.AUTO));
            if (folder.deleted() <= files.size()) {
                lines.remove(folder.ordinal());
            }
        }
        collect(importId, lines, _ -> OriginalsPolicy.AUTO, RedactedMedia.read(connection, shard, List.of()));
        List<AffectedFile> files = drop();
        if (!dropped.isEmpty()) {
            String removed = dropped.size() == 1 ? "1 file because it" : dropped.size() + " files because they";
            addMessage(importId, "Removed " + removed + " contained only items that you deleted.");
        }
        notice(
                importId,
                "Kept, but still containing items that you deleted: ",
                files,
                Set.of(Action.KEEP, Action.KEEP_FOLDER));
    }

    private void ofDeletedPeriods(UUID importId, List<DeletedTime> deleted) throws SQLException {
        Map<Integer, OriginalsPolicy> lines = new HashMap<>();
        statements
                .query("affected_lines", shard, shard, importId)
                .forEach(row ->
                        lines.put(row.getInt(1), row.getBoolean(2) ? OriginalsPolicy.KEEP : OriginalsPolicy.AUTO));
        if (lines.isEmpty()) {
            return;
        }
        collect(
                importId,
                lines.keySet(),
                line -> lines.getOrDefault(line, OriginalsPolicy.KEEP),
                RedactedMedia.read(connection, shard, deleted));
        List<AffectedFile> files = drop();
        notice(importId, "Removed because they contained points that you deleted: ", files, Set.of(Action.REMOVE));
        notice(
                importId,
                "Kept, but still containing points that you deleted: ",
                files,
                Set.of(Action.KEEP, Action.KEEP_FOLDER));
    }

    private void collect(UUID importId, Set<Integer> affected, IntFunction<OriginalsPolicy> policy, RedactedMedia media)
            throws SQLException {
        var inputs = ImportInputs.read(connection, shard, importId);
        inputs.lines().forEach((input, lines) -> {
            List<OriginalsPolicy> policies = lines.stream()
                    .filter(line -> affected.contains(line.ordinal()))
                    .map(line -> policy.apply(line.ordinal()))
                    .toList();
            if (!policies.isEmpty()) {
                add(
                        input,
                        Contents.of(lines),
                        policies.contains(OriginalsPolicy.KEEP) ? OriginalsPolicy.KEEP : policies.getFirst());
            }
        });
        for (LedgerLine folder : inputs.folders()) {
            if (affected.contains(folder.ordinal())) {
                addFolder(folder, inputs.filesOf(folder), policy.apply(folder.ordinal()), media);
            }
        }
    }

    private void addFolder(LedgerLine folder, List<Input> files, OriginalsPolicy policy, RedactedMedia media) {
        List<Input> photos = files.stream()
                .filter(file -> media.isSource(folder, file.name()))
                .toList();
        photos.forEach(photo -> add(photo, ONE_PHOTO, policy));
        if (photos.isEmpty() && !files.isEmpty()) {
            Contents contents = Contents.of(List.of(folder));
            Action action = files.getFirst().uploaded() ? Action.KEEP_FOLDER : Action.EXTERNAL;
            found.putIfAbsent(
                    folder.path(),
                    new AffectedFile(
                            folder.path(), folder.bytes(), contents.groups(), contents.locationOnly(), action));
        }
    }

    private void add(Input input, Contents contents, OriginalsPolicy policy) {
        boolean remove =
                policy == OriginalsPolicy.DROP || (policy == OriginalsPolicy.AUTO && expendable.test(contents));
        Action action = !input.uploaded() ? Action.EXTERNAL : remove ? Action.REMOVE : Action.KEEP;
        if (remove && !input.uploaded()) {
            declined.add(input.path());
        }
        long bytes = input.bytes() >= 0 ? input.bytes() : new File(input.path()).length();
        var file = new AffectedFile(input.name(), bytes, contents.groups(), contents.locationOnly(), action);
        if (found.putIfAbsent(input.uploaded() ? input.key() : input.path(), file) == null && action == Action.REMOVE) {
            dropped.add(input.key());
            if (contents.deletedOnly()) {
                emptied.add(input.key());
            }
        }
    }

    private List<AffectedFile> drop() throws SQLException {
        if (!dropped.isEmpty()) {
            statements.update("drop", dropped.toArray(String[]::new), shard);
        }
        if (!declined.isEmpty()) {
            statements.update("decline", declined.toArray(String[]::new), shard);
        }
        return found.values().stream()
                .sorted(Comparator.comparing(AffectedFile::name).thenComparingLong(AffectedFile::bytes))
                .toList();
    }

    private void notice(UUID importId, String opening, List<AffectedFile> files, Set<Action> actions)
            throws SQLException {
        List<String> names = files.stream()
                .filter(file -> actions.contains(file.action()))
                .map(AffectedFile::name)
                .toList();
        if (names.isEmpty()) {
            return;
        }
        String more = names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more." : ".";
        addMessage(importId, names.stream().limit(MAX_NAMES).collect(Collectors.joining(", ", opening, more)));
    }

    private void addMessage(UUID importId, String sentence) throws SQLException {
        statements.update("notice", sentence, shard, importId);
    }
}
