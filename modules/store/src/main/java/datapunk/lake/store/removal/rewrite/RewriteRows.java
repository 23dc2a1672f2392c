package datapunk.lake.store.removal.rewrite;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.originals.OriginalsApi;
import datapunk.lake.bus.store.removal.RewriteApi;
import datapunk.lake.bus.store.removal.RewriteApi.Outcome;
import datapunk.lake.bus.store.removal.RewriteApi.Result;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.originals.Places;
import datapunk.lake.store.removal.files.AffectedFiles;
import datapunk.lake.store.removal.files.DeletedFileNames;
import datapunk.lake.store.write.StoredJson;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** The table {@code upload_rewrite} of one account, within the caller's transaction. */
final class RewriteRows {
    private final Connection connection;
    private final Statements statements;
    private final int shard;
    private final Places places;

    private record Waiting(String key, long request, UUID importId, boolean isDue) {}

    RewriteRows(Connection connection, int shard, Places places) {
        this.connection = connection;
        this.statements = new Statements(connection, RewriteRows.class);
        this.shard = shard;
        this.places = places;
    }

    /** See {@link RewriteApi#NEXT}. */
    RewriteApi.Queue next() throws SQLException {
        release(statements.queryList("forget", String.class, shard));
        List<Waiting> waiting = statements
                .query("queue", shard, new String[] {"", places.folder(), places.store()})
                .list(row ->
                        new Waiting(row.getString(1), row.getLong(2), row.getObject(3, UUID.class), row.getBoolean(4)));
        Optional<UUID> first =
                waiting.stream().filter(Waiting::isDue).map(Waiting::importId).findFirst();
        if (first.isEmpty()) {
            return new RewriteApi.Queue(Optional.empty(), !waiting.isEmpty());
        }
        UUID id = first.get();
        Map<String, Long> requests = waiting.stream()
                .filter(file -> file.isDue() && file.importId().equals(id))
                .collect(Collectors.toMap(Waiting::key, Waiting::request));
        String inputs = statements.queryList("inputs", String.class, shard, id).getFirst();
        List<RewriteApi.Line> lines = statements
                .query("lines", shard, id)
                .list(row -> new RewriteApi.Line(
                        row.getObject(1, UUID.class),
                        row.getObject(2, UUID.class),
                        row.getString(3),
                        row.getString(4),
                        StoredJson.options(row.getString(5)),
                        row.getBoolean(6),
                        row.getBoolean(7)));
        var task = new RewriteApi.Task(
                StoredJson.inputs(inputs), requests, lines, statements.returnsRow("synced", shard, id));
        return new RewriteApi.Queue(Optional.of(task), waiting.size() > requests.size());
    }

    /** See {@link RewriteApi#STAGE}. */
    Done stage(List<Result> results) throws SQLException {
        List<Result> written = results.stream()
                .filter(result -> result.outcome() instanceof Outcome.Written)
                .toList();
        statements.update(
                "stage",
                written.stream().map(Result::key).toArray(String[]::new),
                written.stream().map(RewriteRows::findSuccessor).toArray(String[]::new),
                shard);
        return Done.DONE;
    }

    private static String findSuccessor(Result result) {
        return switch (result.outcome()) {
            case Outcome.Written file -> OriginalsApi.key(file.location());
            case Outcome.Intact file -> OriginalsApi.key(file.location());
            case Outcome.Emptied _, Outcome.Failed _ -> result.key();
        };
    }

    /** See {@link RewriteApi#FINISH}. A file that an import has begun to read meanwhile keeps waiting. */
    Done finish(List<Result> results) throws SQLException {
        Locks.deletion(connection, shard);
        statements.execute("lock", shard);
        Set<String> free = Set.copyOf(statements.queryList(
                "free", String.class, shard, results.stream().map(Result::key).toArray(String[]::new)));
        Set<String> staged = new HashSet<>();
        var successors = new JsonObject();
        List<String> emptied = new ArrayList<>();
        for (Result result : results) {
            if (result.outcome() instanceof Outcome.Written) {
                staged.add(findSuccessor(result));
            }
            if (!free.contains(result.key())) {
                continue;
            }
            switch (result.outcome()) {
                case Outcome.Failed failed -> {
                    statements.update("failed", failed.problem(), failed.retry().toSeconds(), shard, result.key());
                    continue;
                }
                case Outcome.Emptied _ -> emptied.add(result.key());
                case Outcome.Intact file -> successors.put(result.key(), toEntry(file.location(), file.bytes()));
                case Outcome.Written file -> successors.put(result.key(), toEntry(file.location(), file.bytes()));
            }
            staged.addAll(noteDone(result));
        }
        statements.update("swap", successors.encode(), shard);
        new AffectedFiles(connection, shard).drop(emptied);
        DeletedFileNames.erase(connection, shard, Set.of());
        release(staged);
        return Done.DONE;
    }

    private static JsonObject toEntry(String location, long bytes) {
        return JsonObject.of("path", location, "kept", true, "bytes", bytes);
    }

    /** Returns the keys that were staged for the file. */
    private List<String> noteDone(Result result) throws SQLException {
        for (RewriteApi.Cut cut : result.cuts()) {
            statements.update(
                    "cut",
                    shard,
                    cut.content(),
                    StoredJson.counts(cut.records()),
                    cut.replacedFrom().map(RewriteApi.LastReader::format).orElse(""),
                    cut.replacedFrom().map(RewriteApi.LastReader::version).orElse(0));
        }
        boolean isRecords = result.outcome() instanceof Outcome.Written written && written.isRecords();
        return statements.queryList(
                "done", String.class, shard, result.key(), result.request(), findSuccessor(result), isRecords);
    }

    private void release(Collection<String> keys) throws SQLException {
        if (!keys.isEmpty()) {
            statements.update("release", shard, places.store(), keys.toArray(String[]::new));
        }
    }
}
