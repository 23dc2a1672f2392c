package datapunk.lake.media.document;

import datapunk.lake.bus.media.DocumentId;
import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.formats.documents.PasswordTables;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code document_text}.
 *
 * @param limit the most characters that it may have, because the attachments of an email share a limit
 */
record DocumentRow(
        DocumentId id,
        FileType type,
        long bytes,
        int limit,
        @Nullable UUID content,
        Extraction extraction,
        Scans scans) {
    private static final int MAX_SCANNED_PAGES = 200;
    private static final int MAX_EMAIL_CHARS = 2 * TextExtractor.MAX_CHARS;

    /** The pages without a text layer, and how many of them were recognised in these languages. */
    record Scans(List<Integer> pages, int recognised, String languages) {}

    static DocumentRow read(Row row) {
        OffsetDateTime created = row.getOffsetDateTime("created");
        return new DocumentRow(
                readId(row),
                FileType.valueOf(row.getString("type")),
                row.getLong("bytes"),
                Math.min(TextExtractor.MAX_CHARS, MAX_EMAIL_CHARS / row.getInteger("files")),
                row.getUUID("content"),
                new Extraction(
                        TextState.valueOf(row.getString("state")),
                        row.getString("text"),
                        row.getInteger("pages"),
                        row.getBoolean("truncated"),
                        created == null ? null : created.toInstant()),
                new Scans(
                        List.of(row.getArrayOfIntegers("scanned")),
                        row.getInteger("recognised"),
                        row.getString("languages")));
    }

    static DocumentId readId(Row row) {
        return new DocumentId(toItemId(row.getLong("millis"), row.getUUID("item")), row.getInteger("number"));
    }

    static ItemId toItemId(long millis, UUID item) {
        return new ItemId(millis == Long.MIN_VALUE ? ItemId.NO_TIME : millis, item);
    }

    /** The time of an item as PostgreSQL reads it. */
    static String formatTime(ItemId item) {
        return item.hasTime() ? Instant.ofEpochMilli(item.time()).toString() : "-infinity";
    }

    DocumentRow with(Extraction read, Scans progress) {
        return new DocumentRow(id, type, bytes, limit, content, read, progress);
    }

    /** Takes a new text, and notes which of its pages need OCR. */
    DocumentRow withText(@Nullable UUID hash, Extraction read) {
        List<String> pages = type == FileType.PDF && read.pages() > 0 && read.state() != TextState.SECRET
                ? read.splitPages()
                : List.of();
        List<Integer> sparse = IntStream.rangeClosed(1, pages.size())
                .filter(page -> Extraction.isSparse(pages.get(page - 1)))
                // OCR would bring back a table of passwords that was left out.
                .filter(page -> !pages.get(page - 1).contains(PasswordTables.MASK))
                .boxed()
                .toList();
        Extraction marked = sparse.isEmpty()
                ? read
                : read.withPages(
                        read.state() == TextState.EMPTY ? TextState.NEEDS_OCR : read.state(),
                        pages,
                        sparse.size() > MAX_SCANNED_PAGES);
        return new DocumentRow(
                id,
                type,
                bytes,
                limit,
                hash,
                marked,
                new Scans(sparse.stream().limit(MAX_SCANNED_PAGES).toList(), 0, ""));
    }

    /** Writes all columns but the text, which must be masked first. */
    JsonObject toJson() {
        return new JsonObject()
                .put("item", id.item().item().toString())
                .put("t", formatTime(id.item()))
                .put("number", id.number())
                .put("bytes", bytes)
                .put("state", extraction.state().name())
                .put("content", content == null ? null : content.toString())
                .put("created", extraction.created())
                .put("pages", extraction.pages())
                .put("truncated", extraction.truncated())
                .put("scanned", scans.pages())
                .put("recognised", scans.recognised())
                .put("languages", scans.languages());
    }

    /** The same row without the lists of passwords that an earlier version has stored. */
    DocumentRow withoutPasswords() {
        return new DocumentRow(id, type, bytes, limit, content, PageCollector.filterStored(type, extraction), scans);
    }
}
