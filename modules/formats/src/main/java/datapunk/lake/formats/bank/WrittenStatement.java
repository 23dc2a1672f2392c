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

/** Reads the entries of a table or QIF file twice: to learn its {@link Notation}, and to write its payments. */
final class WrittenStatement {
    private static final List<ColumnRole> AMOUNTS = List.of(ColumnRole.AMOUNT, ColumnRole.DEBIT, ColumnRole.CREDIT);

    private final StatementDialect dialect;
    private final ReadOptions options;
    private final Sink sink;
    private final Notation notation;
    private final PaymentWriter writer;
    private final RunningBalance balances = new RunningBalance();
    private final BoundedCache<String, BankAccount> accounts = new BoundedCache<>();
    private final BoundedCache<String, Optional<ZoneId>> zones = new BoundedCache<>();
    private final BoundedCache<List<String>, String> currencies = new BoundedCache<>();
    private final Map<ColumnMapping, String> formats = new HashMap<>();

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
        if (dialect == StatementDialect.BANK) {
            reportDoubts();
        }
    }

    private void reportDoubts() {
        if (accounts.size() > 1
                && formats.keySet().stream().anyMatch(ColumnMapping::hasDoubtfulAccount)
                && !StatementRows.isChosen(options.statement().columns(), ColumnRole.ACCOUNT)) {
            sink.assumed("The table names several accounts, which were read as yours."
                    + " Use --columns with an empty account= if they are the counterparties'.");
        }
        boolean hasAmountColumn = formats.keySet().stream().anyMatch(mapping -> mapping.has(ColumnRole.AMOUNT));
        if (hasAmountColumn && notation.isMostlyMoneyIn() && !balances.addsUp()) {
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
            balances.add(entry, payment.amount, notation.getDecimalMark());
            if (Notation.hasConflictingSigns(entry)) {
                sink.assumed("Some credits have a negative amount. They were read as money that came in.");
            }
            writer.write(payment, nameFormat(entry.mapping));
        }
    }

    private String nameFormat(ColumnMapping mapping) {
        return formats.computeIfAbsent(mapping, dialect::nameFormat);
    }

    /** Returns the role of the first amount that is filled, or else of the first that the table has. */
    private static ColumnRole findAmountRole(WrittenEntry entry) {
        for (ColumnRole role : AMOUNTS) {
            if (!entry.getAmount(role).isEmpty()) {
                return role;
            }
        }
        return AMOUNTS.stream().filter(entry.mapping::has).findFirst().orElseThrow();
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
        String header = entry.mapping.getHeader(role);
        String column = entry.get(ColumnRole.CURRENCY);
        return currencies.get(
                List.of(column, symbol, header, entry.currency),
                _ -> chooseCurrency(List.of(column, symbol, ColumnNames.findCurrency(header), entry.currency)));
    }

    /** The first text that is certain wins, or else the first that is not empty. */
    private String chooseCurrency(List<String> stated) {
        String best = stated.stream()
                .filter(text -> Currencies.find(text).isPresent())
                .findFirst()
                .or(() -> stated.stream().filter(text -> !text.isEmpty()).findFirst())
                .orElse("");
        return Currencies.choose(best, options, sink);
    }

    private BankAccount findAccount(WrittenEntry entry) {
        String stated = entry.get(ColumnRole.ACCOUNT).isEmpty() ? entry.account : entry.get(ColumnRole.ACCOUNT);
        return accounts.get(stated, _ -> dialect.findAccount(stated, entry.mapping, options, sink));
    }

    private PaymentTime applyZone(PaymentTime paid, String name) {
        if (name.isEmpty() || paid.zone().isPresent()) {
            return paid;
        }
        return new PaymentTime(
                paid.day(),
                paid.time(),
                zones.get(name, _ -> ZoneText.parse(name).stream().findFirst()));
    }

    private void describe(Payment payment, WrittenEntry entry) {
        payment.type = entry.get(ColumnRole.TYPE);
        payment.isTransfer = dialect.isTransfer(entry);
        describeCounterparty(payment, entry);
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

    /** Without a counterparty, the first line of the text stands for it, or else the type. */
    private static void describeCounterparty(Payment payment, WrittenEntry entry) {
        String payer = entry.get(ColumnRole.PAYER);
        boolean isFromPayer = payment.amount.signum() > 0 && !payer.isEmpty();
        payment.counterparty = isFromPayer ? payer : entry.get(ColumnRole.COUNTERPARTY);
        payment.purpose = entry.get(ColumnRole.TEXT);
        if (payment.counterparty.isEmpty()) {
            String[] lines = payment.purpose.split("\n", 2);
            payment.counterparty = lines[0].isEmpty() ? payment.type : lines[0];
            payment.purpose = lines.length > 1 ? lines[1] : "";
        }
    }
}
