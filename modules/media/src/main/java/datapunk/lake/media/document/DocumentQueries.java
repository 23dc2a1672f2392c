package datapunk.lake.media.document;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.media.DocumentApi;
import datapunk.lake.bus.media.DocumentSummary;
import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.bus.media.DocumentSummary.TimeSource;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.media.catalogue.Catalogue;
import datapunk.lake.model.DividedWord;
import datapunk.lake.model.Owner;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lists and reads the documents whose items are shown. All methods block. */
record DocumentQueries(Catalogue catalogue, DocumentTools tools) {
    private static final int MAX_COPIES = 100;
    private static final Pattern CURSOR = Pattern.compile("(-?\\d{1,18})_([0-9a-f]{32})");

    DocumentApi.DocumentList list(DocumentApi.ListDocuments request) {
        var cursor = CURSOR.matcher(request.after().orElse(ItemId.LAST_TIME + 1 + "_" + "0".repeat(32)));
        if (!cursor.matches()) {
            throw Fault.user("cursor-malformed", "Invalid cursor. Use the value of next from the previous page.")
                    .exception();
        }
        DocumentApi.Filter filter = request.filter();
        // Only the offset at the turn of the year matters.
        int offset = LocalDate.now(filter.zone())
                .withDayOfYear(1)
                .atStartOfDay(filter.zone())
                .getOffset()
                .getTotalSeconds();
        Row found = catalogue
                .read(
                        "documents_list",
                        row -> row,
                        request.owner().shard(),
                        filter.type().map(Enum::name).orElse(null),
                        filter.year().orElse(null),
                        filter.source().map(Enum::name).orElse(null),
                        offset,
                        Long.parseLong(cursor.group(1)),
                        cursor.group(2),
                        request.limit(),
                        findMidnight(filter, DocumentApi.Days::from, ZoneOffset.UTC),
                        findMidnight(filter, DocumentApi.Days::to, ZoneOffset.UTC),
                        findMidnight(filter, DocumentApi.Days::from, filter.zone()),
                        findMidnight(filter, DocumentApi.Days::to, filter.zone()))
                .getFirst();
        return new DocumentApi.DocumentList(
                describe(request.owner(), found.getJsonArray("page")),
                Optional.ofNullable(found.getString("next")),
                found.getLong("total"),
                readCounts(found, "types"),
                readCounts(found, "years"),
                readCounts(found, "sources"));
    }

    private static @Nullable OffsetDateTime findMidnight(
            DocumentApi.Filter filter, Function<DocumentApi.Days, LocalDate> date, ZoneId zone) {
        return filter.days()
                .map(days -> date.apply(days).atStartOfDay(zone).toOffsetDateTime())
                .orElse(null);
    }

    DocumentApi.DocumentDetails read(DocumentApi.FindDocument request) {
        DocumentSummary document = find(request);
        Row row = catalogue
                .read(
                        "document_details",
                        one -> one,
                        request.owner().shard(),
                        document.id().item().item(),
                        DocumentRow.formatTime(document.id().item()),
                        document.id().number(),
                        MAX_COPIES,
                        DocumentRow.MAX_SCANNED_PAGES)
                .getFirst();
        String text = DividedWord.removeJoints(row.getString("text"));
        return new DocumentApi.DocumentDetails(
                document,
                text.isBlank() ? List.of() : List.of(text.split("\f", -1)),
                describe(request.owner(), row.getJsonArray("copies")),
                suggestDate(document, text),
                Optional.ofNullable(row.getString("recognition")).map(DocumentApi.Recognition::valueOf));
    }

    private static Optional<LocalDate> suggestDate(DocumentSummary document, String text) {
        if (document.type() == FileType.SCREENSHOT || document.timeFrom().equals(Optional.of(TimeSource.EDIT))) {
            return Optional.empty();
        }
        Optional<LocalDate> current = document.time().map(time -> LocalDate.ofInstant(time, ZoneOffset.UTC));
        return DateSuggestion.find(text, document.name()).filter(date -> !current.equals(Optional.of(date)));
    }

    /** Finds a document also by the ID of an email without a time zone, whose time depends on the viewer. */
    DocumentSummary find(DocumentApi.FindDocument request) {
        ItemId item = request.id().item();
        JsonArray keys = catalogue
                .read(
                        "document_find",
                        row -> Optional.ofNullable(row.getJsonArray(0)),
                        request.owner().shard(),
                        item.item(),
                        DocumentRow.formatTime(item),
                        request.id().number())
                .getFirst()
                .orElse(null);
        return describe(request.owner(), keys).stream().findFirst().orElseThrow(FeedApi.DOCUMENT_UNKNOWN::exception);
    }

    private List<DocumentSummary> describe(Owner owner, @Nullable JsonArray keys) {
        return keys == null ? List.of() : catalogue.read("documents_describe", this::readSummary, owner.shard(), keys);
    }

    private DocumentSummary readSummary(Row row) {
        FileType type = FileType.valueOf(row.getString("type"));
        TextState state = TextState.valueOf(row.getString("state"));
        int pages = row.getInteger("pages");
        return new DocumentSummary(
                DocumentRow.readId(row),
                row.getString("name"),
                Optional.ofNullable(row.getString("own_title")),
                type,
                row.getLong("bytes"),
                DocumentSummary.Source.valueOf(row.getString("source")),
                Optional.ofNullable(row.getOffsetDateTime("time")).map(OffsetDateTime::toInstant),
                Optional.ofNullable(row.getString("time_from")).map(TimeSource::valueOf),
                Optional.ofNullable(row.getUUID("message"))
                        .map(id -> new DocumentSummary.Message(
                                DocumentRow.toItemId(row.getLong("message_millis"), id),
                                row.getString("title"),
                                row.getString("sender"))),
                state,
                pages,
                row.getBoolean("truncated"),
                type == FileType.PDF && pages > 0 && tools.has("pdftoppm"),
                DividedWord.removeJoints(row.getString("excerpt")));
    }

    private static Map<String, Long> readCounts(Row row, String column) {
        Map<String, Long> counts = new TreeMap<>();
        JsonObject json = Objects.requireNonNullElseGet(row.getJsonObject(column), JsonObject::new);
        json.fieldNames().forEach(value -> counts.put(value, json.getLong(value)));
        return counts;
    }
}
