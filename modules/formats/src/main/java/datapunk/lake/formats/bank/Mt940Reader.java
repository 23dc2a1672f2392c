package datapunk.lake.formats.bank;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.ReadOptions.Option;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.text.TextDecoder;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads SWIFT's statements MT940, and its interim reports MT942, with or without their envelope. */
public final class Mt940Reader extends StatementReader {
    private static final Pattern FIELD = Pattern.compile(
            "(?:.*\\{4:)?[\\s\\p{Cntrl}]*:(13D?|2[01]|25P?|28[CD]?|34F|6[02][FM]?|6[145]|86|90[CD]|NS):");
    private static final Pattern END = Pattern.compile("-(}.*+|X{3}|\\p{Cntrl}*+)\\s*+|\\{1:.*");
    private static final Pattern STATEMENT = Pattern.compile(
            "(?s)(?:^|[\\r\\n{:\\x01]):2[05]:.{0,2000}?[\\r\\n]:(?:6[02][FM]?:[CD] ?\\d{6}|61:\\d{6}|34F:)");
    private static final Pattern BALANCE = Pattern.compile("([CD]) ?\\d{6}([A-Z]{3})? ?(\\d{1,18}(?:[,.]\\d{0,6})?)");
    private static final Pattern ENTRY =
            Pattern.compile("(?<value>\\d{6})(?<booked>\\d{4})? *(?<side>[RE]?[CD])[A-Z]? ?"
                    + "(?<amount>\\d{1,18}+(?:[,.]\\d{0,6}+)?+)(?<type>[A-Z ][A-Z\\d ]{3}|(?=//))(?<references>.*)");
    private static final int MAX_HEADER = 600;

    @Override
    public String format() {
        return "mt940";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Bank statements (MT940)",
                "online banking, as MT940, MT942 or STA",
                "entries with their counterparty and purpose",
                "notes on a whole statement; all but the last four characters of account numbers");
    }

    @Override
    public Set<Option> options() {
        return Set.of(Option.ENCODING, Option.CURRENCY, Option.ACCOUNT);
    }

    @Override
    public int certainty(ContentHead head) {
        String start = StatementText.readStart(head);
        int account = start.indexOf(":25:");
        boolean hasAccount = account >= 0 && account < MAX_HEADER && !start.startsWith("<");
        return hasAccount && STATEMENT.matcher(start).find() ? 60 : 0;
    }

    @Override
    void readStatement(Content content, Sink sink) throws IOException {
        var text = new StatementText(content.bytes());
        var file = new Mt940File(content.options(), sink);
        Mt940Field field = new Mt940Field("", 0);
        long position = 0;
        for (String line = text.readLine(); line != null; position = text.position(), line = text.readLine()) {
            Matcher tag = FIELD.matcher(line);
            if (tag.lookingAt()) {
                file.accept(field);
                field = new Mt940Field(tag.group(1), position);
                field.add(line.substring(tag.end()));
            } else if (END.matcher(line).matches()) {
                file.accept(field);
                field = new Mt940Field("", position);
            } else {
                field.add(line);
            }
        }
        file.accept(field);
        file.finish();
    }

    /** The lines of one field. The text between two messages has an empty tag. */
    private static final class Mt940Field {
        private final String tag;
        private final long position;
        private final List<String> lines = new ArrayList<>();
        private long length;

        Mt940Field(String tag, long position) {
            this.tag = tag;
            this.position = position;
        }

        void add(String line) {
            if (length <= StatementText.MAX_LENGTH) {
                lines.add(line);
            }
            length += line.length() + 1;
        }

        String getFirstLine() {
            return lines.isEmpty() ? "" : lines.getFirst().strip();
        }
    }

    /** Collects an entry until the next field that is not its description. */
    private static final class Mt940File {
        private final ReadOptions options;
        private final Sink sink;
        private final PaymentWriter writer;
        private final TextDecoder decoder;
        private final BalanceCheck balances = new BalanceCheck();
        private final BoundedCache<String, BankAccount> accounts = new BoundedCache<>();
        private Mt940Field details = new Mt940Field("86", 0);
        private @Nullable Mt940Field entry;
        private String account = "";
        private String currency = "";
        private @Nullable BigDecimal opening;
        private BigDecimal sum = BigDecimal.ZERO;

        Mt940File(ReadOptions options, Sink sink) {
            this.options = options;
            this.sink = sink;
            this.writer = new PaymentWriter(PaymentWriter.BANK, options, sink);
            this.decoder = new TextDecoder(options, sink);
        }

        void accept(Mt940Field field) {
            if (entry != null && (field.tag.equals("86") || field.tag.equals("NS"))) {
                field.lines.forEach(details::add);
                return;
            }
            writeEntry();
            String line = field.getFirstLine();
            switch (field.tag) {
                case "25", "25P" -> account = decode(line);
                case "34F" -> currency = line.substring(0, Math.min(line.length(), "EUR".length()));
                case "60", "60F", "60M" -> {
                    opening = readBalance(line);
                    sum = BigDecimal.ZERO;
                }
                case "62", "62F", "62M" -> {
                    BigDecimal closing = readBalance(line);
                    if (opening != null && closing != null) {
                        balances.compare(opening, sum, closing, currency);
                    }
                    opening = null;
                }
                case "61" -> {
                    entry = field;
                    details = new Mt940Field("86", 0);
                }
                default -> {}
            }
        }

        void finish() {
            if (opening == null) {
                writeEntry();
            } else {
                // The text of the last entry may be cut, and the whole one would then be another payment.
                if (entry != null) {
                    reject(entry, "cut-off");
                }
                sink.partial(
                        "The file is truncated: its last statement has no closing balance. The entries before its end were kept."
                                + " Export it again to get the rest.");
            }
            balances.report(sink);
        }

        private @Nullable BigDecimal readBalance(String line) {
            Matcher balance = BALANCE.matcher(line);
            if (!balance.lookingAt()) {
                return null;
            }
            currency = Objects.requireNonNullElse(balance.group(2), currency);
            var value = new BigDecimal(balance.group(3).replace(',', '.'));
            return balance.group(1).equals("D") ? value.negate() : value;
        }

        private void writeEntry() {
            Mt940Field field = entry;
            entry = null;
            if (field == null) {
                return;
            }
            sink.count(":61:");
            Matcher parts = ENTRY.matcher(field.getFirstLine() + "    ");
            if (field.length + details.length > StatementText.MAX_LENGTH || account.length() > StatementText.MAX_NAME) {
                reject(field, "value-too-long");
            } else if (!parts.matches()) {
                reject(field, "amount-invalid");
            } else {
                findBookingDay(parts.group("value"), parts.group("booked"))
                        .ifPresentOrElse(
                                day -> writer.write(toPayment(field, parts, day), "mt940"),
                                () -> reject(field, "time-invalid"));
            }
        }

        private Payment toPayment(Mt940Field field, Matcher parts, LocalDate booked) {
            String side = parts.group("side");
            var amount = new BigDecimal(parts.group("amount").replace(',', '.'));
            boolean isOut = side.endsWith("D") != side.startsWith("R"); // R reverses an earlier entry.
            var payment = new Payment(
                    field.position,
                    booked,
                    isOut ? amount.negate() : amount,
                    Currencies.choose(currency, options, sink),
                    accounts.get(account, number -> chooseAccount(number, "", "MT940", options, sink)));
            payment.isPending = side.startsWith("E");
            String type = parts.group("type");
            payment.type = type.isEmpty() ? "" : type.substring(1); // Its first letter only says who has sent it.
            payment.keep("valueDate", parts.group("value"));
            payment.keep("type", type.strip());
            // Some banks write the other account as the reference, or in the second line.
            payment.keep(
                    "references",
                    AccountNumbers.maskStrictly(decode(parts.group("references").strip())));
            field.lines.stream()
                    .skip(1)
                    .forEach(line -> payment.keep("details", AccountNumbers.maskStrictly(decode(line.strip()))));
            Mt940Details.describe(payment, details.lines, this::decode);
            sum = payment.isPending ? sum : sum.add(payment.amount);
            return payment;
        }

        /** The booking day has no year. It gets the one that brings it nearest to the value date. */
        private static Optional<LocalDate> findBookingDay(String valueDate, @Nullable String booked) {
            int year = Integer.parseInt(valueDate, 0, 2, 10);
            Optional<LocalDate> value = toDate(year + (year < 70 ? 2000 : 1900), valueDate.substring(2));
            if (value.isEmpty() || booked == null || booked.equals("0000")) {
                return value;
            }
            return IntStream.of(0, -1, 1)
                    .mapToObj(shift -> toDate(value.get().getYear() + shift, booked))
                    .flatMap(Optional::stream)
                    .min(Comparator.comparingLong(
                            day -> Math.abs(day.toEpochDay() - value.get().toEpochDay())));
        }

        /** Interest is calculated with months of 30 days, so 30 February occurs. */
        private static Optional<LocalDate> toDate(int year, String monthAndDay) {
            int month = Integer.parseInt(monthAndDay, 0, 2, 10);
            int day = Integer.parseInt(monthAndDay, 2, 4, 10);
            if (month < 1 || month > 12 || day < 1 || day > 31) {
                return Optional.empty();
            }
            YearMonth yearMonth = YearMonth.of(year, month);
            return Optional.of(yearMonth.atDay(Math.min(day, yearMonth.lengthOfMonth())));
        }

        private void reject(Mt940Field field, String reason) {
            sink.reject(reason, ":61:", field.position, StatementText.shorten(decode(":61:" + field.getFirstLine())));
        }

        private String decode(String raw) {
            return decoder.decodeLatin1(raw, "");
        }
    }
}
