package datapunk.lake.formats.mail;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/** When the servers received an email, according to its {@code Received} headers. */
final class Receipt {
    /** A wrong time zone puts a date ahead by less than this. */
    private static final long TOLERANCE = Duration.ofDays(1).toMillis();

    /** An earlier time comes from a clock that was never set. */
    private static final long EARLIEST = Duration.ofDays(365).toMillis();

    private Receipt() {}

    /** The time of the last server. */
    static MailDate last(Headers headers) {
        return date(headers.first("Received"));
    }

    /** The time of sending, or that of receipt if at least half of the servers had the email long before it. */
    static long correct(long sent, Headers headers) {
        OptionalLong last = last(headers).instant();
        if (last.isPresent() && sent - last.getAsLong() <= TOLERANCE) {
            return sent;
        }
        List<Long> times = headers.all().stream()
                .filter(header -> header.name().equalsIgnoreCase("Received"))
                .flatMap(header -> date(header.value()).instant().stream().boxed())
                .filter(time -> time >= EARLIEST)
                .toList();
        List<Long> before =
                times.stream().filter(time -> sent - time > TOLERANCE).toList();
        return before.isEmpty() || 2 * before.size() < times.size() ? sent : before.getFirst();
    }

    private static MailDate date(String received) {
        return MailDate.of(received.substring(received.lastIndexOf(';') + 1));
    }
}
