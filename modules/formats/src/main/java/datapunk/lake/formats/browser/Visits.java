package datapunk.lake.formats.browser;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.health.StatedValues;
import datapunk.lake.formats.sqlite.ReadOnlyDatabase;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Turns the visits of one database into items. Counters of a page are left out, because they change with every visit. */
final class Visits {
    private static final String URL = "page url";
    private static final String TITLE = "page title";
    private static final Pattern PLAIN_NAME = Pattern.compile("\\w{1,64}");

    private final Browser browser;
    private final Feed feed;
    private final Sink sink;
    private final AttributesBuilder attributes = new AttributesBuilder();
    private boolean isDamaged;

    Visits(Browser browser, Sink sink) {
        this.browser = browser;
        this.feed = Feed.measured(browser.feed);
        this.sink = sink;
    }

    /**
     * Reads all readable visits, and returns whether there was no damage.
     *
     * @param known an earlier state of the database, whose visits are left out unless they have changed
     */
    boolean read(ReadOnlyDatabase database, Optional<ReadOnlyDatabase> known) throws SQLException {
        List<String> own = database.columns(browser.visits);
        var columns = new StringBuilder("p.url as \"" + URL + "\"");
        if (own.contains("title") || database.columns(browser.pages).contains("title")) {
            columns.append(own.contains("title") ? ", t" : ", p").append(".title as \"" + TITLE + "\"");
        }
        if (browser == Browser.FIREFOX && database.columns(browser.pages).contains("hidden")) {
            columns.append(", nullif(p.hidden, 0) as hidden");
        }
        own.stream()
                .filter(name ->
                        PLAIN_NAME.matcher(name).matches() && !name.equals("title") && !name.equals(browser.page))
                .forEach(name -> columns.append(", t.\"").append(name).append('"'));
        String selected = columns.toString();
        String join = "left join " + browser.pages + " p on p.id = t." + browser.page;
        ReadOnlyDatabase.RowConsumer changed = (id, row) -> {
            if (known.isEmpty()
                    || !known.get().row(browser.visits, selected, join, id).equals(row)) {
                visit(id, row);
            }
        };
        boolean isComplete = database.scan(browser.visits, selected, join, changed, this::unreadable);
        return isComplete && !isDamaged;
    }

    private void unreadable(long id) {
        isDamaged = true;
        sink.count(browser.visits);
        sink.reject("row-unreadable", "", 0, "id=" + id);
    }

    private void visit(long id, Map<String, Object> row) {
        sink.count(browser.visits);
        String url = StatedValues.clean(row.getOrDefault(URL, "").toString().strip());
        if (!(row.get(browser.time) instanceof Number time)) {
            reject(row.containsKey(browser.time) ? "time-invalid" : "time-missing", browser.time, id, url);
        } else if (url.isEmpty()) {
            reject("url-missing", "url", id, browser.time + "=" + time);
        } else {
            String title = StatedValues.clean(row.getOrDefault(TITLE, "").toString());
            row.remove(URL);
            row.remove(TITLE);
            row.forEach(this::put);
            long micros = browser.micros(time);
            sink.record(ItemRecord.of(feed, ObservationKind.WEB_VISIT, 0)
                    .at(Math.floorDiv(micros, 1000L))
                    .key(micros, url)
                    .title(title)
                    .links(List.of(url))
                    .attributes(attributes.build())
                    .build());
        }
    }

    private void put(String name, Object value) {
        switch (value) {
            case Long number -> attributes.putJson(name, number.toString());
            case Double number -> StatedValues.put(attributes, name, number);
            default -> {
                if (!value.toString().isEmpty()) {
                    attributes.put(name, value.toString());
                }
            }
        }
    }

    private void reject(String reason, String field, long id, String rest) {
        sink.reject(reason, field, 0, "id=" + id + " " + rest.substring(0, Math.min(rest.length(), 300)));
    }
}
