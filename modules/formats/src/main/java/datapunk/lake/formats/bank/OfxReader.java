package datapunk.lake.formats.bank;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.ReadOptions.Option;
import datapunk.lake.formats.SilentSink;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.bank.OfxEntries.OfxEntry;
import datapunk.lake.formats.bank.Payment.PaymentTime;
import datapunk.lake.formats.csv.RewindableInput;
import datapunk.lake.formats.text.TextDecoder;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads Open Financial Exchange, versions 1 and 2, and Quicken's QFX. */
public final class OfxReader extends StatementReader {
    /** An instruction, a comment or a line of the header. */
    private static final String PROLOGUE = "<\\?[^>]*+>\\s*|<!--.*?-->\\s*|[A-Z]+ *:[-\\w ]*\\s+";

    private static final Pattern START = Pattern.compile("(?is)(?:" + PROLOGUE + "){0,20}+<OFX[ >]|OFXHEADER *:");
    private static final Pattern CHARSET = Pattern.compile("(?i)CHARSET: *(\\d{4}|ISO[-\\d]+)|encoding=\"([\\w-]+)");
    private static final Pattern DAY = Pattern.compile("\\d{4}-?\\d\\d-?\\d\\d");
    private static final Set<String> READ = Set.of("TRNAMT", "NAME", "MEMO");
    private static final int HEADER_BYTES = 1024;

    @Override
    public String format() {
        return "ofx";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Bank statements (OFX, QFX)",
                "online banking, as a download for Quicken or Money",
                "the entries of bank, card and investment accounts",
                "trades, positions and balances; all but the last four characters of account numbers");
    }

    @Override
    public Set<Option> options() {
        return Set.of(Option.ENCODING, Option.CURRENCY, Option.ACCOUNT);
    }

    @Override
    public int certainty(ContentHead head) {
        return START.matcher(StatementText.readStart(head)).lookingAt() ? 95 : 0;
    }

    @Override
    void readStatement(Content content, Sink sink) throws IOException {
        var twice = new RewindableInput(content.bytes());
        try {
            Matcher charset = CHARSET.matcher(new String(twice.readNBytes(HEADER_BYTES), StandardCharsets.ISO_8859_1));
            String label = charset.find() ? Objects.requireNonNullElse(charset.group(1), charset.group(2)) : "";
            TextDecoder decoder = new TextDecoder(content.options(), sink)
                    .preferring(label.matches("\\d+") ? "windows-" + label : label);
            var file = new OfxFile(content.options(), sink);
            twice.restart();
            try {
                new OfxEntries(twice, decoder, new SilentSink(), file::survey).readAll();
            } catch (IOException _) {
                // The second pass reports the damage, after the entries before it.
            }
            twice.rewind();
            new OfxEntries(twice, decoder, sink, file::write).readAll();
        } finally {
            twice.release();
        }
    }

    /** One file. Its first pass finds the decimal mark, and the entries that others correct. */
    private static final class OfxFile {
        private final ReadOptions options;
        private final Sink sink;
        private final PaymentWriter writer;
        private final DecimalMarks marks = new DecimalMarks();
        private final BoundedCache<List<String>, BankAccount> accounts = new BoundedCache<>();
        private final Occurrences ids = new Occurrences();
        private final Occurrences corrected = new Occurrences();

        OfxFile(ReadOptions options, Sink sink) {
            this.options = options;
            this.sink = sink;
            this.writer = new PaymentWriter(PaymentWriter.BANK, options, sink);
        }

        void survey(OfxEntry entry) {
            WrittenAmount.parse(entry.get("TRNAMT")).ifPresent(marks::add);
            ids.add(qualify(entry, "FITID"));
            if (correctsAnother(entry)) {
                corrected.add(qualify(entry, "CORRECTFITID"));
            }
        }

        private static boolean correctsAnother(OfxEntry entry) {
            return !entry.get("CORRECTFITID").isEmpty()
                    && !entry.get("CORRECTFITID").equals(entry.get("FITID"));
        }

        private static String qualify(OfxEntry entry, String tag) {
            return entry.statement().get("ACCTID") + "\n" + entry.get(tag);
        }

        void write(OfxEntry entry) {
            sink.count("STMTTRN");
            boolean isDeletion = entry.get("CORRECTACTION").equalsIgnoreCase("DELETE")
                    && correctsAnother(entry)
                    && ids.contains(qualify(entry, "CORRECTFITID"));
            if (isDeletion || corrected.contains(qualify(entry, "FITID"))) {
                sink.count("correctedEntries");
                sink.assumed("Entries that the file itself replaces or deletes were left out.");
                return;
            }
            String dayTag = entry.isPending() ? "DTTRAN" : "DTPOSTED";
            Optional<PaymentTime> booked = readDay(entry.get(dayTag));
            // OFX has no separators of thousands, so a single mark is the decimal one.
            char mark = marks.findCertain().or(marks::findAmbiguous).orElse('.');
            Optional<BigDecimal> amount =
                    WrittenAmount.parse(entry.get("TRNAMT")).flatMap(written -> written.readPreferring(mark));
            if (booked.isEmpty()) {
                reject(entry, "time", dayTag);
            } else if (amount.isEmpty()) {
                reject(entry, "amount", "TRNAMT");
            } else {
                writer.write(toPayment(entry, booked.get().day(), amount.get()), "ofx");
            }
        }

        private Payment toPayment(OfxEntry entry, LocalDate booked, BigDecimal amount) {
            Map<String, String> statement = entry.statement();
            // Within ORIGCURRENCY, the symbol is that of the amount before the bank converted it.
            boolean hasOwnCurrency = entry.fields().containsKey("CURRENCY")
                    && !entry.get("CURSYM").isEmpty();
            String currency = hasOwnCurrency ? entry.get("CURSYM") : statement.getOrDefault("CURDEF", "");
            String number = statement.getOrDefault("ACCTID", "");
            String bank = statement.getOrDefault("BANKID", "");
            BankAccount account =
                    accounts.get(List.of(number, bank), _ -> chooseAccount(number, bank, "OFX", options, sink));
            var payment =
                    new Payment(entry.position(), booked, amount, Currencies.choose(currency, options, sink), account);
            boolean hasName = !entry.get("NAME").isEmpty();
            payment.counterparty = entry.get(hasName ? "NAME" : "MEMO");
            payment.purpose = hasName ? entry.get("MEMO") : "";
            payment.type = entry.get("TRNTYPE");
            payment.isPending = entry.isPending();
            payment.isCardAccount = statement.containsKey("CCACCTFROM");
            payment.paid = readDay(entry.get("DTUSER"));
            entry.fields().forEach((tag, value) -> keep(payment, tag, value));
            if (payment.type.equalsIgnoreCase("DEBIT") && amount.signum() > 0) {
                sink.assumed(
                        "Some entries of the type DEBIT have a positive amount. They were read as money that came in.");
            }
            return payment;
        }

        private static void keep(Payment payment, String tag, String value) {
            if (tag.startsWith("DT")) {
                // The digits of a time would be masked like a long number.
                payment.keep(
                        tag, readDay(value).map(time -> time.day().toString()).orElse(value));
            } else if (tag.endsWith("ACCTID")) {
                payment.keep(tag, AccountNumbers.maskField(value));
            } else if (!READ.contains(tag)) {
                payment.keep(tag, value);
            }
        }

        /** The time after a day is mostly filler. */
        private static Optional<PaymentTime> readDay(String text) {
            Matcher day = DAY.matcher(text);
            return day.lookingAt() ? PaymentTime.parse(day.group()) : Optional.empty();
        }

        private void reject(OfxEntry entry, String what, String tag) {
            sink.reject(
                    what + (entry.get(tag).isEmpty() ? "-missing" : "-invalid"),
                    tag,
                    entry.position(),
                    entry.describe());
        }
    }
}
