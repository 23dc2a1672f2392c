package datapunk.lake.bus.store.source;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One source, such as Google Timeline, the emails or a phone.
 *
 * @param name in English, or that of a device
 * @param refreshed when its latest export was imported, or its connection last synced
 * @param interval the days after which new data is expected, or 0 if none is
 * @param due when the next export is due
 */
public record SourceView(
        String id,
        String name,
        Supply supply,
        State state,
        Optional<LocalDate> refreshed,
        int interval,
        Optional<LocalDate> due,
        Coverage coverage) {

    /** How its records arrive. */
    public enum Supply {
        /** The user imports exports or files. */
        IMPORT,
        /** The lake syncs them from a server. */
        CONNECTION,
        /** A device sends them. */
        DEVICE
    }

    /** Whether it needs attention. */
    public enum State {
        /** It is up to date. */
        CURRENT,
        /** It is time for a new export, but the source has often been quiet for this long. */
        DUE,
        /** Its records have stopped. */
        STOPPED,
        /** No new data is expected, as for single GPS tracks. */
        OCCASIONAL,
        /** The user has ended it, or retired its device. */
        ENDED
    }

    /**
     * The days on which a source has records.
     *
     * @param days their number
     * @param months their number in each month that has any, such as {@code 2024-03}
     */
    public record Coverage(
            Optional<LocalDate> first,
            Optional<LocalDate> last,
            int days,
            Map<String, Integer> months,
            List<Gap> gaps) {
        public Coverage {
            months = Map.copyOf(months);
            gaps = List.copyOf(gaps);
        }
    }

    /** An unusually long run of days without records. It includes both days. */
    public record Gap(LocalDate first, LocalDate last) {}
}
