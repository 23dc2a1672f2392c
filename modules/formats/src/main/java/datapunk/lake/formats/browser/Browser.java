package datapunk.lake.formats.browser;

import datapunk.lake.formats.sqlite.ReadOnlyDatabase;
import datapunk.lake.formats.sqlite.SqliteHead;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Where each family of browsers keeps its visits. */
enum Browser {
    /** Shares its feed and key with Takeout, so that a synced visit is one item. */
    CHROME("google.chrome", "visits", "urls", "url", "visit_time"),
    FIREFOX("firefox", "moz_historyvisits", "moz_places", "place_id", "visit_date"),
    SAFARI("safari", "history_visits", "history_items", "history_item", "visit_time");

    private static final long MICROS_FROM_1601 = 11_644_473_600_000_000L;
    private static final long MICROS_TO_2001 = 978_307_200_000_000L;
    /** March 1973 in microseconds. Firefox for Android writes milliseconds, which are smaller. */
    private static final long MIN_MICROS = 100_000_000_000_000L;

    final String feed;
    final String visits;
    final String pages;
    /** The column of a visit that has the ID of its page. */
    final String page;

    final String time;

    Browser(String feed, String visits, String pages, String page, String time) {
        this.feed = feed;
        this.visits = visits;
        this.pages = pages;
        this.page = page;
        this.time = time;
    }

    /** Whether a schema looks like that of this browser. */
    boolean isIn(SqliteHead head) {
        return head.hasTable(visits) && head.hasTable(pages) && head.schema().contains(time);
    }

    /** The browser whose tables a database has. */
    static Optional<Browser> of(ReadOnlyDatabase database) throws SQLException {
        for (Browser browser : values()) {
            if (database.columns(browser.visits).containsAll(List.of(browser.page, browser.time))
                    && database.columns(browser.pages).containsAll(List.of("id", "url"))) {
                return Optional.of(browser);
            }
        }
        return Optional.empty();
    }

    /** The Unix microseconds of a stored time. */
    long micros(Number stored) {
        return switch (this) {
            case CHROME -> stored.longValue() - MICROS_FROM_1601;
            case FIREFOX -> stored.longValue() < MIN_MICROS ? stored.longValue() * 1000 : stored.longValue();
            case SAFARI -> Math.round(stored.doubleValue() * 1e6) + MICROS_TO_2001;
        };
    }
}
