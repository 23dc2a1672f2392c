package datapunk.lake.formats.bank;

import datapunk.lake.formats.csv.CsvCell;
import datapunk.lake.formats.csv.CsvTimestamp;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** One entry of a statement, while a reader collects it. Nothing in it is masked yet. */
final class Payment {
    final long position;
    final LocalDate bookedOn;

    /** Negative if the money left the account. */
    final BigDecimal amount;

    final String currency;
    final BankAccount account;

    /** The source's other values, by their names there. */
    final Map<String, String> others = new LinkedHashMap<>();

    String counterparty = "";
    String purpose = "";

    /** The bank's code or word for the type. */
    String type = "";

    /** An ID that is known to be the same in every export. */
    String id = "";

    boolean isPending;
    boolean isCardAccount;

    /** Whether it is known to move money between the user's accounts, whatever its type says. */
    boolean isTransfer;

    Optional<PaymentTime> paid = Optional.empty();
    Optional<BigDecimal> originalAmount = Optional.empty();
    String originalCurrency = "";

    /** A day, or a time on it with or without an offset. */
    record PaymentTime(LocalDate day, Optional<LocalTime> time, Optional<ZoneId> zone) {
        PaymentTime(LocalDate day) {
            this(day, Optional.empty(), Optional.empty());
        }

        /** Takes what a parser has just read. Midnight is only filler. */
        static PaymentTime of(CsvTimestamp parsed) {
            ZoneOffset offset = ZoneOffset.ofTotalSeconds(parsed.offsetMinutes() * 60);
            LocalDateTime local = LocalDateTime.ofInstant(Instant.ofEpochMilli(parsed.millis()), offset);
            return new PaymentTime(
                    local.toLocalDate(),
                    Optional.of(local.toLocalTime()).filter(time -> !time.equals(LocalTime.MIDNIGHT)),
                    parsed.hasZone() ? Optional.of(offset) : Optional.empty());
        }

        /** Parses a date or time that begins with its year. */
        static Optional<PaymentTime> parse(String text) {
            if (text.isEmpty()) {
                return Optional.empty();
            }
            var parser = new CsvTimestamp(CsvTimestamp.Order.YEAR_MONTH_DAY);
            return parser.parse(CsvCell.of(text))
                    ? Optional.of(of(parser)).filter(PaymentTime::isPlausible)
                    : Optional.empty();
        }

        /** Banks write the years 1 and 9999 where they have no date. */
        boolean isPlausible() {
            return day.getYear() > 1900 && day.getYear() < 2200;
        }
    }

    Payment(long position, LocalDate bookedOn, BigDecimal amount, String currency, BankAccount account) {
        this.position = position;
        this.bookedOn = bookedOn;
        this.amount = amount;
        this.currency = currency;
        this.account = account;
    }

    /** Keeps a value that has no field of its own. */
    void keep(String name, String value) {
        if (!value.isEmpty()) {
            others.merge(name, value, (first, second) -> first + " " + second);
        }
    }
}
