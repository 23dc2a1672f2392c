package datapunk.lake.formats.bank;

import datapunk.lake.formats.ColumnRole;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.ReadOptions.Option;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.text.TextDecoder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads the Quicken Interchange Format. Each line begins with the letter of its field, and {@code ^} ends an entry. */
public final class QifReader extends StatementReader {
    private static final Pattern START =
            Pattern.compile("(?i)(?:#[^\\r\\n]*+\\s*+){0,50}+!(?:type *:|account\\s|option:)");
    private static final Pattern ACCOUNT_TYPE = Pattern.compile("(?i)!type *: *(bank|ccard|cash|oth [al])\\s*");
    private static final Map<Character, ColumnRole> ROLES =
            Map.of('D', ColumnRole.BOOKED, 'T', ColumnRole.AMOUNT, 'P', ColumnRole.COUNTERPARTY, 'M', ColumnRole.TEXT);
    private static final Map<Character, String> OTHERS =
            Map.of('N', "number", 'L', "category", 'A', "address", 'C', "cleared");
    private static final ColumnMapping FIELDS =
            new ColumnMapping(List.of("D", "T"), Map.of(ColumnRole.BOOKED, List.of(0), ColumnRole.AMOUNT, List.of(1)));

    @Override
    public String format() {
        return "qif";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Bank statements (QIF)",
                "online banking, Quicken, GnuCash and other finance programs",
                "the entries of bank, card and cash accounts, each with its splits",
                "opening balances, investments, and the lists of categories and securities");
    }

    @Override
    public Set<Option> options() {
        return Set.of(Option.DATE_ORDER, Option.ENCODING, Option.CURRENCY, Option.ACCOUNT, Option.DECIMAL_MARK);
    }

    @Override
    public int certainty(ContentHead head) {
        return START.matcher(StatementText.readStart(head)).lookingAt() ? 95 : 0;
    }

    @Override
    void readStatement(Content content, Sink sink) throws IOException {
        ReadOptions options = content.options();
        new WrittenStatement(StatementDialect.QIF, options, sink).read(content.bytes(), (bytes, passSink, entries) -> {
            var file = new QifFile(new TextDecoder(options, passSink), passSink, entries);
            file.readAll(new StatementText(bytes));
        });
    }

    /** Collects the lines of one entry, which means what the last line with an exclamation mark says. */
    private static final class QifFile {
        private final TextDecoder decoder;
        private final Sink sink;
        private final Consumer<WrittenEntry> entries;
        private final List<String> lines = new ArrayList<>();
        private String section = "";
        private String account = "";
        private long start;
        private long length;

        QifFile(TextDecoder decoder, Sink sink, Consumer<WrittenEntry> entries) {
            this.decoder = decoder;
            this.sink = sink;
            this.entries = entries;
        }

        void readAll(StatementText text) throws IOException {
            long position = 0;
            for (String raw = text.readLine(); raw != null; position = text.position(), raw = text.readLine()) {
                String line = decoder.decodeLatin1(raw, "").strip();
                if (line.startsWith("^") || line.startsWith("!")) {
                    finishEntry();
                    section = line.matches("(?i)!(type|account).*") ? StatementText.shorten(line) : section;
                } else if (!line.isEmpty() && !line.startsWith("#") && line.charAt(0) > ' ') {
                    start = length == 0 ? position : start;
                    length += line.length();
                    if (length <= StatementText.MAX_LENGTH) {
                        lines.add(line);
                    }
                }
            }
            if (length > 0 && ACCOUNT_TYPE.matcher(section).matches()) {
                sink.reject("cut-off", "", start, describe());
                sink.partial(
                        "The file is truncated: its last entry does not end with ^. The entries before it were kept.");
            }
        }

        private String describe() {
            return StatementText.shorten(String.join("\n", lines));
        }

        private void finishEntry() {
            if (length == 0) {
                return;
            }
            if (section.equalsIgnoreCase("!Account")) {
                account = lines.stream()
                        .filter(line -> line.startsWith("N"))
                        .map(line -> line.substring(1))
                        .findFirst()
                        .orElse("");
            } else if (!ACCOUNT_TYPE.matcher(section).matches()) {
                sink.count("otherEntries");
                sink.assumed("Investments and lists, such as those of categories, are not imported.");
            } else if (length > StatementText.MAX_LENGTH || account.length() > StatementText.MAX_NAME) {
                sink.reject("value-too-long", "", start, describe());
            } else if (lines.stream().anyMatch("POpening Balance"::equalsIgnoreCase)) {
                sink.count("openingBalances");
            } else {
                entries.accept(toEntry());
            }
            lines.clear();
            length = 0;
        }

        private WrittenEntry toEntry() {
            var entry = new WrittenEntry(start, describe(), FIELDS);
            entry.account = account;
            entry.isCardAccount = section.toLowerCase(Locale.ROOT).contains("ccard");
            var splits = new StringJoiner(" ");
            for (String line : lines) {
                String value = line.substring(1).strip();
                char code = line.charAt(0);
                ColumnRole role = ROLES.get(code == 'U' ? 'T' : code);
                boolean isNewField = OTHERS.containsKey(code) || (role != null && !entry.values.containsKey(role));
                if (code == 'S' || (splits.length() > 0 && !isNewField)) {
                    splits.add(line);
                } else if (role == ColumnRole.TEXT) {
                    entry.addText(value);
                } else if (role != null) {
                    entry.values.putIfAbsent(role, value);
                } else if (!value.isEmpty()) {
                    String name = OTHERS.getOrDefault(code, String.valueOf(code));
                    entry.others.merge(name, value, (first, second) -> first + ", " + second);
                }
            }
            if (splits.length() > 0) {
                entry.others.put("splits", splits.toString());
            }
            return entry;
        }
    }
}
