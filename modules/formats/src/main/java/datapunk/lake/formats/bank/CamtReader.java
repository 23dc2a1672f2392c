package datapunk.lake.formats.bank;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.ReadOptions.Option;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.bank.Payment.PaymentTime;
import datapunk.lake.formats.xml.XmlCursor;
import datapunk.lake.formats.xml.XmlDocument;
import datapunk.lake.formats.xml.XmlRoot;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the reports, statements and notifications of ISO 20022: CAMT.052, 053 and 054, in any version. */
public final class CamtReader extends StatementReader {
    private static final Map<String, String> FORMATS =
            Map.of("Rpt", "camt.052", "Stmt", "camt.053", "Ntfctn", "camt.054");
    private static final String BANK = "Acct/Svcr/FinInstnId/ClrSysMmbId/MmbId";
    private static final Set<String> CHECKED_BALANCES = Set.of("OPBD", "PRCD", "CLBD");
    private static final Pattern MESSAGE = Pattern.compile("[<:]BkToCstmr(AcctRpt|Stmt|DbtCdtNtfctn)");

    @Override
    public String format() {
        return "camt";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Bank statements (CAMT)",
                "online banking in Europe, as CAMT.052, 053 or 054",
                "booked and pending entries; the transactions of a batch as its text",
                "all but the last four characters of account numbers");
    }

    @Override
    public Set<Option> options() {
        return Set.of(Option.ZONE, Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        String root = XmlRoot.of(head).name();
        boolean isXml = !root.isEmpty() && !root.equalsIgnoreCase("html");
        return isXml && MESSAGE.matcher(StatementText.readStart(head)).find() ? 95 : 0;
    }

    @Override
    void readStatement(Content content, Sink sink) throws IOException {
        var balances = new BalanceCheck();
        XmlDocument.read(content, sink, xml -> {
            var file = new CamtFile(xml, content.options(), balances, sink);
            xml.visit(file::start, file::end, () -> xml.text(file.text, StatementText.MAX_LENGTH + 1));
        });
        balances.report(sink);
    }

    /** Collects the fields of the innermost statement, balance, entry or transaction. */
    private static final class CamtFile {
        private final XmlCursor xml;
        private final ReadOptions options;
        private final BalanceCheck balances;
        private final Sink sink;
        private final PaymentWriter writer;
        private final StringBuilder text = new StringBuilder();
        private final Deque<OpenElement> open = new ArrayDeque<>();
        private final Map<String, CamtFields> balancesByType = new HashMap<>();
        private final BoundedCache<List<String>, BankAccount> accounts = new BoundedCache<>();
        private CamtFields statement = new CamtFields();
        private CamtEntry entry = new CamtEntry(0);
        private BigDecimal sum = BigDecimal.ZERO;
        private String format = "camt.053";

        /** @param path below the element to which the fields belong; empty for that element itself */
        private record OpenElement(String path, CamtFields fields) {}

        CamtFile(XmlCursor xml, ReadOptions options, BalanceCheck balances, Sink sink) {
            this.xml = xml;
            this.options = options;
            this.balances = balances;
            this.sink = sink;
            this.writer = new PaymentWriter(PaymentWriter.BANK, options, sink);
            open.push(new OpenElement("", new CamtFields()));
        }

        void start(String name) {
            text.setLength(0);
            if (FORMATS.containsKey(name)) {
                format = FORMATS.get(name);
                statement = new CamtFields();
                sum = BigDecimal.ZERO;
                balancesByType.clear();
                open.push(new OpenElement("", statement));
            } else if (name.equals("Ntry")) {
                entry = new CamtEntry(xml.position());
                open.push(new OpenElement("", entry.fields));
            } else if (name.equals("Bal") || name.equals("TxDtls")) {
                open.push(new OpenElement("", new CamtFields()));
            } else {
                OpenElement parent = open.element();
                // A path that is too long makes its fields too long, so it need not grow further.
                String path = parent.path().length() > StatementText.MAX_NAME
                        ? parent.path()
                        : parent.path().isEmpty() ? name : parent.path() + "/" + name;
                String currency = xml.attribute("Ccy");
                if (currency != null) {
                    parent.fields().add(path + "/Ccy", currency);
                }
                open.push(new OpenElement(path, parent.fields()));
            }
        }

        void end(String name) {
            OpenElement element = open.pop();
            CamtFields fields = element.fields();
            if (!element.path().isEmpty()) {
                fields.add(element.path(), xml.decode(text.toString()).strip());
            } else if (name.equals("TxDtls")) {
                entry.addTransaction(fields);
            } else if (name.equals("Bal")) {
                String type = fields.get("Tp/CdOrPrtry/Cd", "Tp/Cd");
                if (CHECKED_BALANCES.contains(type)) {
                    balancesByType.put(type, fields);
                }
            } else if (name.equals("Ntry")) {
                writeEntry();
            } else {
                checkBalances();
            }
            text.setLength(0);
        }

        private void writeEntry() {
            sink.count("Ntry");
            if (xml.rejectIfOverLimit(sink, entry.position)) {
                return;
            }
            CamtFields fields = entry.fields;
            String day = fields.get("BookgDt/Dt", "BookgDt/DtTm", "ValDt/Dt", "ValDt/DtTm");
            day = day.isEmpty() && entry.isPending() ? statement.get("CreDtTm") : day;
            Optional<PaymentTime> booked =
                    PaymentTime.parse(day.substring(0, Math.min(day.length(), "yyyy-mm-dd".length())));
            Optional<BigDecimal> amount = fields.readAmount();
            if (entry.isTooLong() || hasLongName()) {
                reject("value-too-long", "");
            } else if (booked.isEmpty()) {
                reject(day.isEmpty() ? "time-missing" : "time-invalid", "BookgDt");
            } else if (amount.isEmpty()) {
                reject(fields.get("Amt").isEmpty() ? "amount-missing" : "amount-invalid", "Amt");
            } else {
                String stated = fields.get("Amt/Ccy").isEmpty() ? statement.get("Acct/Ccy") : fields.get("Amt/Ccy");
                String currency = Currencies.choose(stated, options, sink);
                var payment = new Payment(entry.position, booked.get().day(), amount.get(), currency, findAccount());
                entry.describe(payment, sink);
                sum = payment.isPending ? sum : sum.add(payment.amount);
                writer.write(payment, format);
            }
        }

        private boolean hasLongName() {
            return Stream.of(findAccountNumber(), statement.get(BANK), statement.get("Acct/Ccy"))
                    .anyMatch(name -> name.length() > StatementText.MAX_NAME);
        }

        private String findAccountNumber() {
            return statement.get("Acct/Id/IBAN", "Acct/Id/Othr/Id", "Acct/Id/BBAN", "Acct/Id/PrtryAcct/Id");
        }

        private BankAccount findAccount() {
            String number = findAccountNumber();
            String bank = statement.get(BANK);
            return number.isEmpty()
                    ? BankAccount.named("CAMT")
                    : accounts.get(List.of(number, bank), _ -> BankAccount.parse(number, bank));
        }

        private void reject(String reason, String field) {
            sink.reject(reason, field, entry.position, xml.fragment(entry.position));
        }

        private void checkBalances() {
            CamtFields opening = balancesByType.getOrDefault("OPBD", balancesByType.get("PRCD"));
            CamtFields closing = balancesByType.get("CLBD");
            if (opening == null || closing == null) {
                return;
            }
            Optional<BigDecimal> before = opening.readAmount();
            Optional<BigDecimal> after = closing.readAmount();
            if (before.isPresent() && after.isPresent()) {
                String currency = Currencies.find(opening.get("Amt/Ccy")).orElse(Currencies.UNKNOWN);
                balances.compare(before.get(), sum, after.get(), currency);
            }
        }
    }
}
