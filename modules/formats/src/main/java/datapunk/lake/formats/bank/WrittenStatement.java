package datapunk.lake.formats.bank;

import datapunk.lake.formats.ColumnRole;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.SilentSink;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.bank.Payment.PaymentTime;
import datapunk.lake.formats.csv.RewindableInput;
import datapunk.lake.formats.csv.ZoneText;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the entries of a table or QIF file twice: to learn its {@link Notation}, and to write its payments. */
final class WrittenStatement {
    private final StatementDialect dialect;
    private final ReadOptions options;
    private final Sink sink;
    private final Notation notation;
    private final PaymentWriter writer;
    private final RunningBalance balances = new RunningBalance();
    private final Map<String, BankAccount> accounts = new HashMap<>();
    private final Map<String, Optional<ZoneId>> zones = new HashMap<>();
    private boolean hasAmountColumn;

    /** Finds the entries of a file. */
    interface EntryScanner {
        void scan(InputStream bytes, Sink sink, Consumer<WrittenEntry> entries) throws IOException;
    }

    WrittenStatement(StatementDialect dialect, ReadOptions options, Sink sink) {
        this.dialect = dialect;
        this.options = options;
        this.sink = sink;
        this.notation = new Notation(options, dialect == StatementDialect.QIF);
        this.writer = new PaymentWriter(dialect.feed, options, sink);
    }

    void read(InputStream bytes, EntryScanner scanner) throws IOException {
        var twice = new RewindableInput(bytes);
        try {
            try {
                scanner.scan(twice, new SilentSink(), notation::survey);
            } catch (IOException _) {
                // The second pass reports the damage, after the entries before it.
            }
            notation.decide(sink);
            twice.rewind();
            scanner.scan(twice, sink, this::write);
        } finally {
            twice.release();
        }
        balances.report(sink);
        if (dialect == StatementDialect.BANK && hasAmountColumn && notation.isMostlyMoneyIn() && !balances.addsUp()) {
            sink.assumed("Most amounts are positive, and were read as money that came in."
                    + " Use --columns with the role debit if they are spending.");
        }
    }

    private void write(WrittenEntry entry) {
        sink.count("entries");
        if (dialect.isVoid(entry)) {
            sink.count("voidEntries");
            sink.assumed("Entries that were declined, reverted or are only for information were left out.");
            return;
        }
        ColumnRole dateRole = entry.findDateRole();
        String time = entry.get(ColumnRole.TIME);
        Optional<PaymentTime> booked = notation.readDate(entry.get(dateRole), time);
        if (booked.isEmpty() && entry.isPending() && AccountNumbers.countDigits(entry.get(dateRole)) == 0) {
            booked = notation.findLastDay().map(PaymentTime::new);
            booked.ifPresent(_ -> sink.assumed("Pending entries without a date were given the last day of the file."));
        }
        Optional<BigDecimal> amount = notation.readAmount(entry);
        if (booked.isEmpty()) {
            reject(entry, "time", dateRole);
        } else if (amount.isEmpty()) {
            reject(entry, "amount", findAmountRole(entry));
        } else {
            var payment = new Payment(
                    entry.position, booked.get().day(), amount.get(), findCurrency(entry), findAccount(entry));
            Optional<PaymentTime> paid = notation.readDate(entry.get(ColumnRole.PAID), time);
            payment.paid = Optional.of(applyZone(paid.orElse(booked.get()), entry.get(ColumnRole.ZONE)));
            describe(payment, entry);
            notation.addToRun(balances, entry);
            hasAmountColumn = entry.mapping.has(ColumnRole.AMOUNT);
            writer.write(payment, dialect.nameFormat(entry.mapping));
        }
    }

    private static ColumnRole findAmountRole(WrittenEntry entry) {
        List<ColumnRole> roles = Stream.of(ColumnRole.AMOUNT, ColumnRole.DEBIT, ColumnRole.CREDIT)
                .filter(entry.mapping::has)
                .toList();
        return roles.stream()
                .filter(role -> !Notation.isBlank(entry.get(role)))
                .findFirst()
                .orElse(roles.getFirst());
    }

    private void reject(WrittenEntry entry, String what, ColumnRole role) {
        sink.reject(
                what + (entry.get(role).isEmpty() ? "-missing" : "-invalid"),
                entry.mapping.describe(role),
                entry.position,
                entry.fragment);
    }

    /** A symbol beside the amount counts before the header, which may have been edited. */
    private String findCurrency(WrittenEntry entry) {
        ColumnRole role = findAmountRole(entry);
        String symbol = WrittenAmount.parse(entry.get(role))
                .map(WrittenAmount::currency)
                .orElse("");
        List<String> stated = Stream.of(
                        entry.get(ColumnRole.CURRENCY),
                        symbol,
                        ColumnNames.findCurrency(entry.mapping.describe(role)),
                        entry.currency)
                .filter(text -> !text.isEmpty())
                .toList();
        String best = stated.stream()
                .filter(text -> Currencies.find(text).isPresent())
                .findFirst()
                .orElse(stated.isEmpty() ? "" : stated.getFirst());
        return Currencies.choose(best, options, sink);
    }

    private BankAccount findAccount(WrittenEntry entry) {
        String stated = entry.get(ColumnRole.ACCOUNT).isEmpty() ? entry.account : entry.get(ColumnRole.ACCOUNT);
        if (accounts.size() > Short.MAX_VALUE) {
            accounts.clear();
        }
        return accounts.computeIfAbsent(stated, _ -> dialect.findAccount(stated, entry.mapping, options, sink));
    }

    private PaymentTime applyZone(PaymentTime paid, String name) {
        if (name.isEmpty() || paid.zone().isPresent() || zones.size() > Short.MAX_VALUE) {
            return paid;
        }
        return new PaymentTime(
                paid.day(),
                paid.time(),
                zones.computeIfAbsent(name, _ -> ZoneText.parse(name).stream().findFirst()));
    }

    private void describe(Payment payment, WrittenEntry entry) {
        String payer = entry.get(ColumnRole.PAYER);
        String counterparty =
                payment.amount.signum() > 0 && !payer.isEmpty() ? payer : entry.get(ColumnRole.COUNTERPARTY);
        String[] texts = entry.get(ColumnRole.TEXT).split("\n", 2);
        payment.type = entry.get(ColumnRole.TYPE);
        payment.counterparty = counterparty.isEmpty() ? texts[0].isEmpty() ? payment.type : texts[0] : counterparty;
        payment.purpose = counterparty.isEmpty() ? texts.length > 1 ? texts[1] : "" : entry.get(ColumnRole.TEXT);
        payment.id = entry.get(ColumnRole.ID);
        payment.isPending = entry.isPending();
        payment.isCardAccount = entry.isCardAccount;
        payment.originalAmount = notation.readNumber(entry.get(ColumnRole.ORIGINAL_AMOUNT));
        payment.originalCurrency = Currencies.find(entry.get(ColumnRole.ORIGINAL_CURRENCY))
                .or(() -> WrittenAmount.parse(entry.get(ColumnRole.ORIGINAL_AMOUNT))
                        .flatMap(amount -> Currencies.find(amount.currency())))
                .orElse("");
        payment.others.putAll(entry.others);
    }
}
