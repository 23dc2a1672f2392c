package datapunk.lake.mcp.tool;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Period;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The arguments of a call. Their types and ranges have been checked against the tool's {@link InputSchema}. */
public record Arguments(Map<String, Object> values) {
    static final ZoneId UTC = ZoneId.of("UTC");

    /** A text, unless it is absent or blank. */
    Optional<String> text(String name) {
        if (!(values.get(name) instanceof String text) || text.isBlank()) {
            return Optional.empty();
        }
        if (text.indexOf('\0') >= 0) {
            throw invalid("\"" + name + "\" must not contain a NUL character.");
        }
        return Optional.of(text.strip());
    }

    String required(String name) {
        return text(name).orElseThrow(() -> invalid("\"" + name + "\" must not be empty."));
    }

    List<String> texts(String name) {
        return values.get(name) instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
    }

    int integer(String name, int otherwise) {
        return values.get(name) instanceof Number number ? number.intValue() : otherwise;
    }

    boolean flag(String name, boolean otherwise) {
        return values.get(name) instanceof Boolean flag ? flag : otherwise;
    }

    LocalDate date(String name) {
        String text = required(name);
        try {
            LocalDate date = LocalDate.parse(text);
            if (date.getYear() >= 1 && date.getYear() <= 9998) {
                return date;
            }
        } catch (DateTimeException e) {
            throw invalidDate(name, text);
        }
        throw invalidDate(name, text);
    }

    Optional<ZoneId> zone() {
        return text("zone").map(name -> {
            if (!ZoneId.getAvailableZoneIds().contains(name)) {
                throw invalid("Unknown time zone \"" + Results.clip(name) + "\". Use a name such as Europe/Berlin.");
            }
            return ZoneId.of(name);
        });
    }

    /** The days from {@code from} to {@code to}, both included and both optional. */
    Period period(ZoneId zone) {
        long from = text("from").isEmpty() ? Long.MIN_VALUE : start(date("from"), zone);
        long to = text("to").isEmpty() ? Long.MAX_VALUE : start(date("to").plusDays(1), zone);
        if (from >= to) {
            throw invalid("\"to\" (" + date("to") + ") must not be before \"from\" (" + date("from") + ").");
        }
        return new Period(from, to);
    }

    static long start(LocalDate date, ZoneId zone) {
        return date.atStartOfDay(zone).toInstant().toEpochMilli();
    }

    static RuntimeException invalid(String detail) {
        return Fault.user("argument-invalid", detail).exception();
    }

    private static RuntimeException invalidDate(String name, String text) {
        return invalid("Invalid date \"" + Results.clip(text) + "\" in \"" + name + "\". Use YYYY-MM-DD.");
    }
}
