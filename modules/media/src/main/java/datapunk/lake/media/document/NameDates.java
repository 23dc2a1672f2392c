package datapunk.lake.media.document;

import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.formats.media.NameDate;
import datapunk.lake.media.catalogue.Catalogue;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Stores the dates in the names of documents. It needs no file, so existing lakes get them at once. All methods block.
 *
 * <p>The rules are those for photos, but documents also have invoice and customer numbers. Digits after a label such as
 * "No" are therefore skipped, and so is a day more than a year ahead. {@code Invoice No 20190417 2019-05-02.pdf} is from
 * 2 May 2019.
 */
record NameDates(Workspace workspace) {
    private static final int ROWS_AT_ONCE = 5_000;
    private static final Pattern NUMBER =
            Pattern.compile("(?i)(?:#|nummer|number|nr|(?<!\\p{L})(?:no|id|ref))[-._: ]{0,3}\\d[\\d-]*");

    static Optional<LocalDate> find(String name, LocalDate today) {
        return NameDate.findDay(NUMBER.matcher(name).replaceAll(" ")).filter(day -> !day.isAfter(today.plusYears(1)));
    }

    boolean hasWork(Owner owner) {
        return !readDue(owner, 1).isEmpty();
    }

    void storeAll(Owner owner) {
        for (List<Row> due = readDue(owner, ROWS_AT_ONCE); !due.isEmpty(); due = readDue(owner, ROWS_AT_ONCE)) {
            String rows = Catalogue.json(due.stream().map(NameDates::toJson)).encode();
            workspace.ask(FeedApi.STORE_NAME_DATES, new FeedApi.StoreNameDates(owner, rows));
        }
    }

    private List<Row> readDue(Owner owner, int limit) {
        return workspace.catalogue().read("documents_names", row -> row, owner.shard(), limit);
    }

    private static JsonObject toJson(Row row) {
        var json = JsonObject.of("item", row.getUUID("item").toString(), "number", row.getInteger("number"));
        find(row.getString("name"), LocalDate.now(ZoneOffset.UTC)).ifPresent(day -> json.put("named", day + "T12:00Z"));
        return json;
    }
}
