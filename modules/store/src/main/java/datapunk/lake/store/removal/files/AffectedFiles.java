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
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Finds the imported files that contain deleted positions or items, and marks the uploads among them for rewriting or
 * removal, as the user has chosen. Any other file is never touched. Runs within the caller's transaction.
 */
public final class AffectedFiles {
    private static final int MAX_NAMES = 5;
    private static final Map<String, Long> ONE_PHOTO = Map.of(KindGroup.PHOTOS.code(), 1L);

    private final Connection connection;
    private final Statements statements;
    private final int shard;
    private final Map<String, AffectedFile> found = new HashMap<>();
    private final List<String> dropped = new ArrayList<>();
    private final List<String> declined = new ArrayList<>();
    private final List<String> emptied = new ArrayList<>();
    private final Map<String, Long> rewritten = new HashMap<>();
    private final Map<String, Long> kept = new HashMap<>();
    private boolean hasItems;

    /** For one deletion, or one import, of this account. */
    public AffectedFiles(Connection connection, int shard) {
        this.connection = connection;
        this.statements = new Statements(connection, AffectedFiles.class);
        this.shard = shard;
    }

    /** Applies a deletion to all imports, and returns the files that contain its positions. */
    public List<AffectedFile> ofDeletion(DeletedTime time, OriginalsPolicy policy) throws SQLException {
        var media = RedactedMedia.read(connection, shard, List.of(time));
        find(statements.query("affected_imports", shard, time.start(), time.end()), media, policy);
        return apply();
    }

    /** Applies a deletion of items to the files of the readings that had them, and returns these files. */
    public List<AffectedFile> ofItems(String[] entries, Set<UUID> readings, RedactedMedia media, OriginalsPolicy policy)
            throws SQLException {
        hasItems = true;
        find(statements.query("reading_imports", shard, statements.uuids(readings)), media, policy);
        statements.update(
                "remember_uploads", emptied.toArray(String[]::new), policy == OriginalsPolicy.KEEP, shard, entries);
        return apply();
    }

    /** Lists the files of some readings with what happens to them by default, and changes nothing. */
    public List<AffectedFile> list(Set<UUID> readings) throws SQLException {
        hasItems = true;
        var media = RedactedMedia.read(connection, shard, List.of());
        find(statements.query("reading_imports", shard, statements.uuids(readings)), media, OriginalsPolicy.AUTO);
        return listFound();
    }

    private void find(Statements.Query query, RedactedMedia media, OriginalsPolicy policy) throws SQLException {
        Map<UUID, Set<Integer>> imports = new LinkedHashMap<>();
        query.forEach(row -> imports.put(
                row.getObject(1, UUID.class), Set.of((Integer[]) row.getArray(2).getArray())));
        for (var affected : imports.entrySet()) {
            collect(affected.getKey(), affected.getValue(), _ -> policy, media);
        }
    }

    /** Applies earlier deletions to an import that has just ended, with their choice of files. */
    public void ofImport(UUID importId, List<DeletedTime> deleted) throws SQLException {
        new AffectedFiles(connection, shard).ofDeletedItems(importId);
        ofDeletedPeriods(importId, deleted);
        DeletedFileNames.erase(connection, shard);
    }

    private Map<Integer, OriginalsPolicy> readLines(String query, UUID importId) throws SQLException {
        Map<Integer, OriginalsPolicy> lines = new HashMap<>();
        statements
                .query(query, shard, shard, importId)
                .forEach(row ->
                        lines.put(row.getInt(1), row.getBoolean(2) ? OriginalsPolicy.KEEP : OriginalsPolicy.AUTO));
        return lines;
    }

    private void ofDeletedItems(UUID importId) throws SQLException {
        Map<Integer, OriginalsPolicy> lines = readLines("item_lines", importId);
        if (lines.isEmpty()) {
            return;
        }
        hasItems = true;
        Set<String> known = new HashSet<>(statements.queryList("known_uploads", String.class, shard, importId, shard));
        var inputs = ImportInputs.read(connection, shard, importId);
        for (LedgerLine folder : inputs.folders()) {
            // The photos of a folder share one line, and deleted ones have no name by which to find their file.
            List<Input> files = inputs.filesOf(folder).stream()
                    .filter(file -> known.contains(file.key()))
                    .toList();
            files.forEach(file -> addPhoto(file, OriginalsPolicy.AUTO));
            if (folder.deleted() <= files.size()) {
                lines.remove(folder.ordinal());
            }
        }
        collect(
                importId,
                lines.keySet(),
                line -> lines.getOrDefault(line, OriginalsPolicy.KEEP),
                RedactedMedia.read(connection, shard, List.of()));
        report(importId, "items");
    }

    private void ofDeletedPeriods(UUID importId, List<DeletedTime> deleted) throws SQLException {
        Map<Integer, OriginalsPolicy> lines = readLines("affected_lines", importId);
        if (lines.isEmpty()) {
            return;
        }
        collect(
                importId,
                lines.keySet(),
                line -> lines.getOrDefault(line, OriginalsPolicy.KEEP),
                RedactedMedia.read(connection, shard, deleted));
        report(importId, "points");
    }

    /** Applies the choices, and adds them to the import's message. The name of a removed file may tell what was deleted. */
    private void report(UUID importId, String noun) throws SQLException {
        List<AffectedFile> files = apply();
        if (!dropped.isEmpty()) {
            String removed = dropped.size() == 1 ? "1 file because it" : dropped.size() + " files because they";
            addMessage(importId, "Removed " + removed + " contained only " + noun + " that you deleted.");
        }
        notice(importId, "The lake's copy loses the " + noun + " that you deleted: ", files, Set.of(Action.REWRITE));
        notice(
                importId,
                "Kept, but still containing " + noun + " that you deleted: ",
                files,
                Set.of(Action.KEEP, Action.KEEP_FOLDER));
    }

    private void collect(UUID importId, Set<Integer> affected, IntFunction<OriginalsPolicy> policy, RedactedMedia media)
            throws SQLException {
        var inputs = ImportInputs.read(connection, shard, importId);
        inputs.lines().forEach((input, lines) -> {
            List<LedgerLine> own = lines.stream()
                    .filter(line -> affected.contains(line.ordinal()))
                    .toList();
            List<OriginalsPolicy> policies =
                    own.stream().map(line -> policy.apply(line.ordinal())).toList();
            if (!policies.isEmpty()) {
                add(
                        input,
                        Contents.of(lines),
                        own.stream().anyMatch(inputs::isSyncedCalendar)
                                ? Conversion.NONE
                                : Conversion.of(own, hasItems),
                        policies.contains(OriginalsPolicy.KEEP) ? OriginalsPolicy.KEEP : policies.getFirst());
            }
        });
        for (LedgerLine folder : inputs.folders()) {
            if (affected.contains(folder.ordinal())) {
                addFolder(folder, inputs.filesOf(folder), policy.apply(folder.ordinal()), media);
            }
        }
    }

    /** Only reading them again tells which files of a folder have the data, unless they are photos. */
    private void addFolder(LedgerLine folder, List<Input> files, OriginalsPolicy policy, RedactedMedia media) {
        List<Input> photos = files.stream()
                .filter(file -> media.isSource(folder, file.name()))
                .toList();
        photos.forEach(photo -> addPhoto(photo, policy));
        if (photos.isEmpty() && !files.isEmpty()) {
            boolean isKept = policy == OriginalsPolicy.KEEP;
            List<Input> uploads = files.stream().filter(Input::uploaded).toList();
            uploads.forEach(file -> (isKept ? kept : rewritten).put(file.key(), file.bytes()));
            Action action = uploads.isEmpty() ? Action.EXTERNAL : isKept ? Action.KEEP_FOLDER : Action.REWRITE;
            var whole = new Input(folder.path(), folder.path(), "", folder.bytes(), "", "");
            var conversion = Conversion.of(List.of(folder), hasItems);
            found.putIfAbsent(folder.path(), describe(whole, Contents.of(List.of(folder)), conversion, action));
        }
    }

    private void addPhoto(Input photo, OriginalsPolicy policy) {
        var conversion = hasItems ? Conversion.NONE : new Conversion(List.of(photo.name()), Map.of());
        add(photo, new Contents(ONE_PHOTO, false, hasItems), conversion, policy);
    }

    private void add(Input input, Contents contents, Conversion conversion, OriginalsPolicy policy) {
        Action chosen = switch (policy) {
            case DROP -> Action.REMOVE;
            case KEEP -> Action.KEEP;
            case AUTO -> contents.deletedOnly() ? Action.REMOVE : Action.REWRITE;
        };
        if (!input.uploaded()) {
            found.putIfAbsent(input.path(), describe(input, contents, conversion, Action.EXTERNAL));
            if (chosen == Action.REMOVE) {
                declined.add(input.path());
            }
        } else if (found.putIfAbsent(input.key(), describe(input, contents, conversion, chosen)) == null) {
            if (chosen != Action.REMOVE) {
                (chosen == Action.KEEP ? kept : rewritten).put(input.key(), input.bytes());
                return;
            }
            dropped.add(input.key());
            if (contents.deletedOnly()) {
                emptied.add(input.key());
            }
        }
    }

    private static AffectedFile describe(Input input, Contents contents, Conversion conversion, Action action) {
        Conversion applied = action == Action.REWRITE ? conversion : Conversion.NONE;
        return new AffectedFile(
                input.name(),
                input.bytes() >= 0 ? input.bytes() : new File(input.path()).length(),
                contents.groups(),
                contents.locationOnly(),
                action,
                applied.parts(),
                applied.losses(),
                Optional.of(input.from()).filter(from -> !from.isEmpty()));
    }

    private List<AffectedFile> apply() throws SQLException {
        drop(dropped);
        if (!declined.isEmpty()) {
            statements.update("decline", declined.toArray(String[]::new), shard);
        }
        request("waiting", rewritten);
        request("kept", kept);
        DeletedFileNames.erase(connection, shard);
        return listFound();
    }

    /** Marks uploads for removal in every import that has them. */
    public void drop(List<String> keys) throws SQLException {
        if (!keys.isEmpty()) {
            statements.update("drop", keys.toArray(String[]::new), shard);
        }
    }

    private void request(String state, Map<String, Long> sizes) throws SQLException {
        if (!sizes.isEmpty()) {
            long[] bytes = sizes.values().stream().mapToLong(Long::longValue).toArray();
            statements.update("rewrite_request", shard, state, sizes.keySet().toArray(String[]::new), bytes);
        }
    }

    private List<AffectedFile> listFound() {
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
