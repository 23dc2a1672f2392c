package datapunk.lake.web.search;

import datapunk.lake.web.api.PeriodParser;
import datapunk.lake.web.request.Params;
import java.time.LocalDate;
import java.util.Optional;

/** The parameters {@code from} and {@code to} as days; {@code to} is not included. */
record DayRange(Optional<LocalDate> from, Optional<LocalDate> to) {
    static DayRange read(Params params) {
        Optional<LocalDate> from = readDay(params, "from");
        Optional<LocalDate> to = readDay(params, "to");
        if (from.isPresent() && to.isPresent() && !to.get().isAfter(from.get())) {
            throw Params.malformed("to", "must be later than from. The end of the period is exclusive.");
        }
        return new DayRange(from, to);
    }

    Optional<LocalDate> findLast() {
        return to.map(day -> day.minusDays(1));
    }

    private static Optional<LocalDate> readDay(Params params, String name) {
        Optional<String> day = params.text(name);
        if (day.isPresent() && !day.get().matches("\\d{4}-\\d\\d-\\d\\d")) {
            throw Params.malformed(name, "must be a date such as 2024-04-01.");
        }
        return day.map(text -> LocalDate.ofEpochDay(PeriodParser.day(name, text)));
    }
}
