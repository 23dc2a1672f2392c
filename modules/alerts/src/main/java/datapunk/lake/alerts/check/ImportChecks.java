package datapunk.lake.alerts.check;

import datapunk.lake.alerts.rule.Finding;
import datapunk.lake.alerts.rule.Verdict;
import datapunk.lake.bus.alerts.AlertParameters;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import io.vertx.sqlclient.Row;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Failed, stuck and largely rejected imports. File names are not reported, because undoing an import deletes them. */
final class ImportChecks {
    private static final Duration REJECTS_PERIOD = Duration.ofDays(7);

    /** So that a watched folder of bad files does not flood the receivers. */
    private static final int PER_HOUR = 5;

    private final Queries queries;
    private final Owner owner;

    /** Counted once for each finished import, because it may have very many files. */
    private final Map<UUID, Rejects> counted = new HashMap<>();

    private String progress = "";

    /** @param time when it finished, or started if it has not */
    private record Import(UUID id, Instant started, Instant time) {
        static Import of(Row row) {
            return new Import(
                    row.getUUID("id"),
                    row.getOffsetDateTime("started").toInstant(),
                    row.getOffsetDateTime("time").toInstant());
        }

        AlertParameters facts() {
            return AlertParameters.NONE
                    .with("import", id.toString())
                    .with("started", started.truncatedTo(ChronoUnit.SECONDS).toString());
        }
    }

    ImportChecks(Queries queries, Owner owner) {
        this.queries = queries;
        this.owner = owner;
    }

    Verdict failed(Duration period, Instant now) {
        return found(finished("imports_failed", now.minus(period)), Import::facts);
    }

    Verdict rejects(long percent, Instant now) {
        List<Import> done = finished("imports_done", now.minus(REJECTS_PERIOD));
        Set<UUID> ids = done.stream().map(Import::id).collect(Collectors.toSet());
        counted.keySet().retainAll(ids);
        UUID[] fresh = ids.stream().filter(id -> !counted.containsKey(id)).toArray(UUID[]::new);
        if (fresh.length > 0) {
            queries.list("import_counts", row -> Map.entry(row.getUUID("id"), Rejects.of(row)), owner.shard(), fresh)
                    .await()
                    .forEach(entry -> counted.put(entry.getKey(), entry.getValue()));
        }
        return found(
                done.stream().filter(one -> counts(one).reach(percent)).toList(),
                one -> counts(one).addTo(one.facts()));
    }

    private Rejects counts(Import one) {
        return counted.getOrDefault(one.id(), new Rejects(0, 0));
    }

    /** Imports that wait for another one are not stuck, so the progress of any of them counts. */
    Verdict stuck(Duration threshold) {
        List<Map.Entry<Import, String>> unfinished = queries.list(
                        "imports_unfinished",
                        row -> Map.entry(Import.of(row), row.getString("progress")),
                        owner.shard())
                .await();
        String before = progress;
        progress = unfinished.stream().map(Map.Entry::getValue).collect(Collectors.joining(" "));
        if (unfinished.isEmpty() || !(before.isEmpty() || before.equals(progress))) {
            return Verdict.CLEAR;
        }
        Import oldest = unfinished.getFirst().getKey();
        return Verdict.of(true, Finding.after(threshold, oldest.id().toString(), oldest.facts()));
    }

    private List<Import> finished(String query, Instant since) {
        return queries.list(query, Import::of, owner.shard(), since.atOffset(ZoneOffset.UTC))
                .await();
    }

    private static Verdict found(List<Import> imports, Function<Import, AlertParameters> facts) {
        Map<Instant, Integer> inHour = new HashMap<>();
        List<Finding> findings = new ArrayList<>();
        for (Import one : imports) {
            int position = inHour.merge(one.time().truncatedTo(ChronoUnit.HOURS), 1, Integer::sum);
            findings.add(
                    Finding.immediate(one.id().toString(), facts.apply(one)).firingIf(position <= PER_HOUR));
        }
        return new Verdict.Found(findings);
    }
}
