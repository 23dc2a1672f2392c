package datapunk.lake.media.document;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.media.DocumentId;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.BankStatements;
import io.vertx.core.json.JsonArray;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Masks and stores the texts of one account. Batches grow over time, because each makes the search index rewrite files. */
final class TextBatch {
    private static final int MAX_CHARS = 5_000_000;
    private static final int MAX_ROWS = 1_000;
    private static final long MAX_WAIT_NANOS = Duration.ofSeconds(30).toNanos();

    private final Workspace workspace;
    private final Owner owner;
    private final Map<DocumentId, DocumentRow> rows = new LinkedHashMap<>();
    private long chars;
    private long waitNanos = Duration.ofSeconds(2).toNanos();
    private long started = System.nanoTime();

    TextBatch(Workspace workspace, Owner owner) {
        this.workspace = workspace;
        this.owner = owner;
    }

    synchronized void add(DocumentRow row) {
        rows.put(row.id(), row);
        chars += Objects.requireNonNullElse(row.extraction().text(), "").length();
        if (chars > MAX_CHARS || rows.size() >= MAX_ROWS || System.nanoTime() - started > waitNanos) {
            flush();
        }
    }

    /** Lists the items whose rows are not stored yet. */
    synchronized Stream<UUID> listItems() {
        return rows.keySet().stream().map(id -> id.item().item()).toList().stream();
    }

    /** Returns whether there was anything to store. */
    synchronized boolean flush() {
        if (rows.isEmpty()) {
            return false;
        }
        leaveOutUnwantedStatements();
        IngestApi.MaskedTexts masked = mask(rows.values().stream()
                .flatMap(row -> row.extraction().splitPages().stream())
                .toList());
        var json = new JsonArray();
        List<String> texts = new ArrayList<>();
        int from = 0;
        for (DocumentRow row : rows.values()) {
            int to = from + row.extraction().splitPages().size();
            texts.add(String.join("\f", masked.texts().subList(from, to)));
            json.add(row.toJson().put("masking", masked.version()).put("text", to == from ? null : texts.size()));
            from = to;
        }
        workspace.ask(FeedApi.STORE_TEXTS, new FeedApi.StoreTexts(owner, json.encode(), texts));
        rows.clear();
        chars = 0;
        waitNanos = Math.min(4 * waitNanos, MAX_WAIT_NANOS);
        started = System.nanoTime();
        return true;
    }

    /** An import without money could not see into these files. */
    private void leaveOutUnwantedStatements() {
        List<DocumentRow> statements = rows.values().stream()
                .filter(row -> BankStatements.occurIn(
                        Objects.requireNonNullElse(row.extraction().text(), "")))
                .toList();
        if (!statements.isEmpty()) {
            UUID[] items =
                    statements.stream().map(row -> row.id().item().item()).toArray(UUID[]::new);
            List<UUID> unwanted =
                    workspace.catalogue().read("documents_without_money", row -> row.getUUID(0), owner.shard(), items);
            statements.stream()
                    .filter(row -> unwanted.contains(row.id().item().item()))
                    .forEach(row -> rows.put(row.id(), row.leaveOut()));
        }
    }

    /** Masks the stored texts again for which masking was off, or had older rules. */
    void maskOutdated() {
        List<DocumentId> outdated;
        do {
            outdated = workspace
                    .catalogue()
                    .read(
                            "documents_unmasked",
                            DocumentRow::readId,
                            owner.shard(),
                            mask(List.of()).version());
            outdated.forEach(id -> load(id).map(DocumentRow::withoutPasswords).ifPresent(this::add));
            flush();
        } while (!outdated.isEmpty());
    }

    /** Reads a stored row, also that of a hidden item. */
    Optional<DocumentRow> load(DocumentId id) {
        return workspace
                .catalogue()
                .read(
                        "document_row",
                        DocumentRow::read,
                        owner.shard(),
                        id.item().item(),
                        DocumentRow.formatTime(id.item()),
                        id.number())
                .stream()
                .findFirst();
    }

    private IngestApi.MaskedTexts mask(List<String> texts) {
        return workspace.ask(
                IngestApi.MASK,
                new IngestApi.FindSecrets(texts.stream()
                        .map(text -> new IngestApi.TitledText("", text))
                        .toList()));
    }
}
