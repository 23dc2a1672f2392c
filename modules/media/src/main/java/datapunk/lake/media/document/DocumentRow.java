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
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
        Scans scans,
        Age age) {
    static final int MAX_SCANNED_PAGES = 200;

    private static final int MAX_EMAIL_CHARS = 2 * TextExtractor.MAX_CHARS;

    /** The pages for text recognition, and how many of them were recognised in these languages. */
    record Scans(List<Integer> pages, int recognised, String languages) {
        static final Scans NONE = new Scans(List.of(), 0, "");

        /** Adds pages after those that it has, as far as the limit allows. */
        Scans extend(Stream<Integer> more) {
            return new Scans(
                    Stream.concat(pages.stream(), more)
                            .distinct()
                            .limit(MAX_SCANNED_PAGES)
                            .toList(),
                    recognised,
                    languages);
        }
    }

    /** Whether an earlier version has extracted the text. It is postponed while the file cannot be read. */
    enum Age {
        OUTDATED,
        POSTPONED,
        CURRENT
    }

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
                        row.getString("languages")),
                Age.valueOf(row.getString("extraction")));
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
        return new DocumentRow(id, type, bytes, limit, content, read, progress, age);
    }

    /** Takes a new text. An outdated one stays if the file cannot be read now, and so do its recognised pages. */
    DocumentRow withText(@Nullable UUID hash, Extraction read) {
        boolean isNew = extraction.state() == TextState.PENDING;
        return switch (read.state()) {
            case UNAVAILABLE, NEEDS_POPPLER, NEEDS_CATDOC, TIMEOUT ->
                isNew ? replace(hash, read, Scans.NONE) : keep(Age.POSTPONED);
            case DAMAGED, TOO_LARGE, ENCRYPTED ->
                !isNew && extraction.hasText() ? keep(Age.CURRENT) : replace(hash, read, Scans.NONE);
            default -> replace(hash, read, isNew || scans.languages().isEmpty() ? Scans.NONE : scans);
        };
    }

    private DocumentRow keep(Age newAge) {
        return new DocumentRow(id, type, bytes, limit, content, extraction, scans, newAge);
    }

    /** Notes which pages need text recognition, after those that it has begun with. */
    private DocumentRow replace(@Nullable UUID hash, Extraction read, Scans begun) {
        boolean isRead = read.state() == TextState.READY || read.state() == TextState.EMPTY;
        if (type != FileType.PDF || read.pages() == 0 || !isRead) {
            return new DocumentRow(id, type, bytes, limit, hash, read, Scans.NONE, Age.CURRENT);
        }
        List<String> pages = new ArrayList<>(read.splitPages());
        List<Integer> certain = listPages(pages, page -> read.scans().get(page) == Extraction.Scan.CERTAIN);
        List<Integer> needed = listPages(
                pages,
                page -> read.scans().get(page) == Extraction.Scan.CERTAIN || Extraction.isSparse(pages.get(page - 1)));
        Scans all = begun.extend(needed.stream()).extend(listPages(pages, read.scans()::containsKey).stream());
        List<String> earlier = extraction.splitPages();
        begun.pages().stream()
                .filter(page -> page <= Math.min(pages.size(), earlier.size()))
                .forEach(page -> pages.set(page - 1, DividedWords.join(earlier.get(page - 1))));
        List<Integer> open = all.pages().subList(all.recognised(), all.pages().size());
        boolean hasText = !pages.stream().allMatch(String::isBlank);
        boolean needsOcr = hasText ? open.stream().anyMatch(certain::contains) : !open.isEmpty();
        TextState state = needsOcr ? TextState.NEEDS_OCR : hasText ? TextState.READY : TextState.EMPTY;
        boolean isCut = needed.size() > MAX_SCANNED_PAGES || (!begun.pages().isEmpty() && extraction.truncated());
        return new DocumentRow(id, type, bytes, limit, hash, read.withPages(state, pages, isCut), all, Age.CURRENT);
    }

    /** OCR would bring back a table of passwords that was left out, so such a page is never listed. */
    private static List<Integer> listPages(List<String> pages, IntPredicate test) {
        return IntStream.rangeClosed(1, pages.size())
                .filter(test)
                .filter(page -> !pages.get(page - 1).contains(PasswordTables.MASK))
                .boxed()
                .toList();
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
                .put("languages", scans.languages())
                .put("extraction", age.name());
    }

    /** The same row without its text, which the user does not want. */
    DocumentRow leaveOut() {
        var none = new Extraction(TextState.LEFT_OUT, null, extraction.pages(), false, extraction.created());
        return new DocumentRow(id, type, bytes, limit, content, none, Scans.NONE, Age.CURRENT);
    }

    /** The same row without the lists of passwords that an earlier version has stored. */
    DocumentRow withoutPasswords() {
        return new DocumentRow(
                id, type, bytes, limit, content, PageCollector.filterStored(type, extraction), scans, age);
    }
}
