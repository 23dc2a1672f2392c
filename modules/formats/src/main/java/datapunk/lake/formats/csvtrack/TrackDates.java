package datapunk.lake.formats.csvtrack;

import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.csv.DateOrder;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.ZOrder;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the date order of a track. */
final class TrackDates {
    /** Once an order has this many more valid dates than any other, further rows are not looked at. */
    private static final int DECISIVE_LEAD = 10_000;

    private static final Set<String> MONTH_FIRST_COUNTRIES = Set.of("US", "PR", "GU", "VI", "AS", "PH");

    private TrackDates() {}

    /** Adds the rows of a table until the order is certain. */
    static DateOrder scan(DateOrder order, TrackLayout layout, CsvTable table) throws IOException {
        List<RowTime> times = (layout.columns().hasSpan() ? Stream.of(Role.START, Role.END) : Stream.of(Role.TIME))
                .map(role -> new RowTime(layout, role))
                .toList();
        for (long rows = 1; table.next(); rows++) {
            for (RowTime time : times) {
                time.read(table);
                if (!time.isMissing()) {
                    order.add(time.parser());
                }
            }
            if (rows % DECISIVE_LEAD == 0 && order.hasLead(DECISIVE_LEAD)) {
                break;
            }
        }
        return order;
    }

    /** Creates an order that has seen no date yet. */
    static DateOrder create(TrackLayout layout) {
        return new DateOrder(() -> isMonthFirst(layout));
    }

    private static boolean isMonthFirst(TrackLayout layout) {
        long cell = ZOrder.parent(
                ZOrder.code(
                        ZOrder.x(layout.origin().lon()),
                        ZOrder.y(layout.origin().lat())),
                Gazetteer.LEVEL);
        return MONTH_FIRST_COUNTRIES.contains(Gazetteer.load().countryOfCell(cell));
    }
}
