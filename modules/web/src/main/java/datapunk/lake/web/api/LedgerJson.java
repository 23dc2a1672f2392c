package datapunk.lake.web.api;

import datapunk.lake.bus.ingest.IngestApi.RereadableImports;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.Ledger.FileLine;
import datapunk.lake.bus.store.StoreApi.Imports;
import datapunk.lake.model.ElementNames;
import datapunk.lake.model.kind.KindSelection;
import datapunk.lake.model.kind.RecordCounts;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.AbstractList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Writes ledgers as JSON. */
public final class LedgerJson {
    private LedgerJson() {}

    /**
     * All imports, with the originals of all of them. A file that several imports share counts once.
     *
     * @param keep whether originals stay unless an import says otherwise
     * @param now UTC milliseconds
     */
    static JsonObject of(Imports found, boolean keep, long now) {
        var imports = new JsonArray();
        found.imports().forEach(ledger -> imports.add(of(ledger, now)));
        Map<String, Long> sizes = new HashMap<>();
        found.imports().forEach(ledger -> sizes.putAll(ledger.originals()));
        var archives = new JsonArray();
        SplitArchive.of(found.imports()).forEach(archive -> archives.add(archive.json()));
        return new JsonObject()
                .put("imports", imports)
                .put("archives", archives)
                .put("originals", originals(sizes).put("keep", keep));
    }

    /** One ledger. @param now UTC milliseconds, to calculate how long a running import has taken */
    public static JsonObject of(Ledger ledger, long now) {
        long end = ledger.finished().orElse(Math.max(now, ledger.started()));
        var json = new JsonObject()
                .put("id", ledger.id().toString())
                .put("status", RecordJson.toCode(ledger.status()))
                .put("sample", ledger.sample())
                .put("started", Instant.ofEpochMilli(ledger.started()).toString())
                .put(
                        "finished",
                        ledger.finished()
                                .map(t -> Instant.ofEpochMilli(t).toString())
                                .orElse(null))
                .put("seconds", (end - ledger.started()) / 1000.0)
                .put("message", ledger.message().orElse(null))
                .put("replaces", ledger.replaces().map(UUID::toString).orElse(null))
                .put("automatic", ledger.automatic())
                .put("without", new JsonArray(KindSelection.listNames(ledger.without())))
                .put("originals", originals(ledger.originals()));
        if (!ledger.inputs().isEmpty()) {
            var inputs = new JsonArray();
            new TreeMap<>(ledger.inputs())
                    .forEach((path, state) -> inputs.add(JsonObject.of("path", path, "state", state.code())));
            json.put("inputs", inputs);
        }
        ledger.connection().ifPresent(id -> json.put("connection", id.toString()));
        put(json, ledger.files().stream().map(FileLine::counts).reduce(Counts.ZERO, Counts::plus));
        var counts = new RecordCounts();
        ledger.files().forEach(line -> counts.add(count(line, ledger)));
        json.put("counts", of(counts));
        ledger.gain().ifPresent(gain -> json.put("gained", describeGain(gain, ledger)));
        if (ledger.status() == Ledger.Status.DONE) {
            ImportFindings.addTo(json, ledger.files());
        }
        // An import can have 100,000 files, so each becomes JSON only while it is being encoded.
        return json.put("files", new JsonArray(new AbstractList<JsonObject>() {
            @Override
            public JsonObject get(int index) {
                return of(ledger.files().get(index), ledger);
            }

            @Override
            public int size() {
                return ledger.files().size();
            }
        }));
    }

    /** Adds the counts to an object. */
    private static void put(JsonObject json, Counts counts) {
        json.put("read", counts.read())
                .put("stored", counts.stored())
                .put("duplicate", counts.duplicate())
                .put("superseded", counts.superseded())
                .put("rejected", counts.rejected());
    }

    private static JsonObject of(FileLine line, Ledger ledger) {
        var json = new JsonObject()
                .put("path", line.path())
                .put("format", line.format())
                .put("status", RecordJson.toCode(line.status()));
        put(json, line.counts());
        var elements = new TreeMap<>(line.elements());
        elements.keySet().removeIf(ElementNames::isReserved);
        return json.put("rejects", reasons(line.rejects()))
                .put("elements", sorted(elements))
                .put("observations", sorted(line.observations()))
                .put("counts", of(count(line, ledger)))
                .put("partial", line.partial())
                .put("message", line.message().orElse(null))
                .put("bytes", line.bytes())
                .put("readAgain", line.readAgain().map(UUID::toString).orElse(null))
                .put("fewer", fewer(line.fewer()))
                .put("masked", line.masked().isPresent() ? line.masked().getAsLong() : null)
                .put("options", new JsonObject(new TreeMap<String, Object>(line.options())));
    }

    private static RecordCounts count(FileLine line, Ledger ledger) {
        boolean isAllRejected = line.counts().read() == line.counts().rejected();
        return isAllRejected
                ? new RecordCounts()
                : RecordCounts.ofFile(line.format(), line.observations(), line.elements(), ledger.without());
    }

    private static JsonObject describeGain(Ledger.Gain gain, Ledger ledger) {
        var json = JsonObject.of("counts", of(RecordCounts.ofStored(gain.stored(), ledger.without())));
        gain.first()
                .ifPresent(time -> json.put("first", Instant.ofEpochMilli(time).toString()));
        gain.last()
                .ifPresent(time -> json.put("last", Instant.ofEpochMilli(time).toString()));
        return json;
    }

    static JsonObject of(RecordCounts counts) {
        return new JsonObject(new LinkedHashMap<String, Object>(counts.toCodes()));
    }

    private static JsonArray fewer(Map<String, Ledger.Fewer> fewer) {
        var array = new JsonArray();
        new TreeMap<>(fewer)
                .forEach((kind, numbers) -> array.add(new JsonObject()
                        .put("kind", kind)
                        .put("before", numbers.before())
                        .put("after", numbers.after())));
        return array;
    }

    /** The uploaded originals that are kept. */
    private static JsonObject originals(Map<String, Long> sizes) {
        return new JsonObject()
                .put("files", sizes.size())
                .put("bytes", sizes.values().stream().mapToLong(Long::longValue).sum());
    }

    /** Numbers of rejected records by reason, the most frequent first. */
    public static JsonArray reasons(Map<String, Long> rejects) {
        var array = new JsonArray();
        rejects.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .forEach(e ->
                        array.add(new JsonObject().put("reason", e.getKey()).put("count", e.getValue())));
        return array;
    }

    private static JsonObject sorted(Map<String, Long> counts) {
        var json = new JsonObject();
        new TreeMap<>(counts).forEach(json::put);
        return json;
    }

    static JsonObject of(RereadableImports found) {
        int files = found.imports().stream().mapToInt(one -> one.paths().size()).sum();
        return JsonObject.of("files", files).mergeIn(RecordJson.write(found));
    }
}
