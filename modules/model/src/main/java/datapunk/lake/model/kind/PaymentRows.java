package datapunk.lake.model.kind;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the rows with a date and an amount in the lines of a text. A row may have several lines, because a PDF wraps its
 * cells and a table of HTML has a line for each. Below a header that names both, any number counts as an amount.
 */
final class PaymentRows {
    /** The most lines from the date of a row to its amount, or from one name of a header to the other. */
    private static final int ROW_LINES = 8;

    /** The most lines between two rows of one table. */
    private static final int GAP_LINES = 12;

    private static final int LONGEST_LINE = 2000;
    private static final int LONGEST_CELL = 100;
    private static final int LONGEST_NAME = 30;
    private static final int FLAGS = Pattern.CASE_INSENSITIVE | Pattern.COMMENTS;

    private static final String MONTH =
            "(?:jan|feb|fév|m[aä]r|mrz|a[pv]r|ma[yi]|ju[nl]|jui|aug|aoû|sep|o[ck]t|nov|d[eé][cz])\\p{L}{0,6}+\\.?+";
    private static final String WRITTEN_DATE = """
            (?: (?:19|20)\\d\\d[-/.]\\d\\d?[-/.]\\d\\d? | \\d\\d?[-/.](?:0?[1-9]|[1-3]\\d)[-/.]\\d\\d(?:\\d\\d)?
              | \\d\\d?/\\d\\d | \\d\\d\\.\\d\\d\\.
              | \\d\\d?\\.?[\\x20-]?MONTH(?:[\\x20-]\\d{4})? | MONTH\\x20\\d\\d?(?:,\\x20\\d{4})? )""".replace("MONTH", MONTH);
    private static final String DATE_END = "(?!\\d|[.,]\\d\\d\\s*+$)";
    private static final Pattern DATE = Pattern.compile(WRITTEN_DATE + DATE_END, FLAGS);

    /** Also 20240301, and the number of days that a spreadsheet stores. */
    private static final Pattern ANY_DATE =
            Pattern.compile("(?:" + WRITTEN_DATE + "| 20\\d\\d[01]\\d[0-3]\\d | [34]\\d{4} )(?!\\d)", FLAGS);

    /** A number with cents that has a sign, or that ends its cell. The version in {@code (maker-2.59)} is none. */
    private static final Pattern AMOUNT = Pattern.compile("""
            (?<![\\d\\p{L}]) [-+−] [€$£]? \\d[\\d.,']{0,14}? [.,]\\d\\d (?![\\d%]|[./]\\d)
            | [€$£]? (?: (?<![\\d.,]) \\d{1,3}(?:[.']?\\d{3}){0,3},\\d\\d(?!,) | (?<![\\d.:\\p{L}]) (?!(?<=\\p{Ll}-)[\\d.]{4,5}\\)) \\d{1,9}\\.\\d\\d )
              (?: [\\x20\\u00a0]? (?:[-+)€$£SH]|EUR|USD|GBP|CHF|[CD][Rr]|kr) ){0,2}
              (?= [";|\\t] | ,(?!\\x20) | \\x20\\x20 | \\x20?\\r?$ | \\x20[-+(|€$£\\d] )""", Pattern.COMMENTS);

    static final Pattern DATE_NAME = Pattern.compile(
            "date(?![a-z])|datum|dato|fecha|^(?:dag|jour)[;,]|created|buchung|valuta|wertstellung|posted|booked",
            FLAGS);
    static final Pattern AMOUNT_NAME = Pattern.compile("""
            amount | d[eé]bit | withdrawal | (?:paid|money)\\s(?:in|out) | (?<![a-z]\\x20)balance | betrag | umsatz | belastung | saldo
            | (?<![a-z])soll(?![a-z]) | montant | somme | import[eo](?![a-z]) | bedrag | bel(?:opp|øb|øp)""", FLAGS);

    /**
     * A row, by the numbers of its lines.
     *
     * @param amount as it is written; empty below a header
     */
    record Row(int first, int last, String amount) {}

    /**
     * Rows that follow each other.
     *
     * @param first the first line of its header, or else of its first row
     */
    record Table(int first, boolean hasHeader, List<Row> rows) {}

    private final List<String> lines;
    private final List<Table> tables = new ArrayList<>();

    /** The first of the preceding lines that may be a header, or -1. */
    private int headerStart = -1;

    private boolean namesDate;
    private boolean namesAmount;

    /** The last line of the last header or row. */
    private int tableEnd;

    private PaymentRows(List<String> lines) {
        this.lines = lines;
    }

    /** Lists the tables that have any rows. */
    static List<Table> findTables(List<String> lines) {
        var finder = new PaymentRows(lines);
        int at = 0;
        while (at < lines.size()) {
            at = finder.read(at) + 1;
        }
        return finder.tables.stream().filter(table -> !table.rows().isEmpty()).toList();
    }

    /** Reads what begins in a line, and returns its last line. */
    private int read(int at) {
        String line = lines.get(at);
        if (line.length() > LONGEST_LINE || line.isBlank()) {
            return at;
        }
        if (!hasDigit(line)) {
            readNames(line, at);
            return at;
        }
        headerStart = -1;
        boolean isInTable = !tables.isEmpty() && at - tableEnd <= GAP_LINES;
        Optional<Row> row = findRow(at, isInTable && tables.getLast().hasHeader());
        if (row.isEmpty()) {
            // The names of a wide table may be numbered.
            if (line.chars().filter(c -> ",;|\t".indexOf(c) >= 0).count() > ROW_LINES) {
                readNames(line, at);
            }
            return at;
        }
        if (!isInTable) {
            tables.add(new Table(at, false, new ArrayList<>()));
        }
        tables.getLast().rows().add(row.get());
        tableEnd = row.get().last();
        return tableEnd;
    }

    /** A header is one line, or has a short line for each name. */
    private void readNames(String line, int at) {
        if (headerStart < 0 || at - headerStart > ROW_LINES || line.length() > LONGEST_NAME) {
            headerStart = -1;
            namesDate = false;
            namesAmount = false;
        }
        if (line.stripTrailing().endsWith(".")) {
            return;
        }
        namesDate |= DATE_NAME.matcher(line).find();
        namesAmount |= (namesDate || line.length() <= LONGEST_NAME)
                && AMOUNT_NAME.matcher(line).find();
        int first = headerStart < 0 ? at : headerStart;
        if (namesDate && namesAmount) {
            tables.add(new Table(first, true, new ArrayList<>()));
            tableEnd = at;
        }
        headerStart = namesDate != namesAmount && line.length() <= LONGEST_NAME ? first : -1;
    }

    private Optional<Row> findRow(int first, boolean hasHeader) {
        Optional<String> rest = removeDate(lines.get(first), hasHeader ? ANY_DATE : DATE);
        int end = rest.isEmpty() ? first : Math.min(lines.size(), first + ROW_LINES);
        for (int at = first; at < end; at++) {
            String line = at == first ? rest.orElseThrow() : lines.get(at);
            if (at > first && line.length() > LONGEST_CELL) {
                break;
            }
            Matcher amount = AMOUNT.matcher(line);
            if (hasDigit(line) && amount.find()) {
                return Optional.of(new Row(first, at, amount.group()));
            }
            if (hasHeader && hasDigit(line) && removeDate(line, DATE).isEmpty()) {
                return Optional.of(new Row(first, at, ""));
            }
        }
        return Optional.empty();
    }

    static boolean beginsWithDate(String text) {
        return DATE.matcher(text).lookingAt();
    }

    /** Returns a line without the first date that begins a cell, if there is one. */
    private static Optional<String> removeDate(String line, Pattern pattern) {
        Matcher date = pattern.matcher(line);
        boolean isCellStart = true;
        for (int at = 0; at < line.length(); at++) {
            char c = line.charAt(at);
            if (Character.isLetterOrDigit(c)) {
                if (isCellStart && date.region(at, line.length()).lookingAt()) {
                    return Optional.of(line.substring(0, at) + line.substring(date.end()));
                }
                isCellStart = false;
            } else {
                isCellStart |= c == '|'
                        || c == '\t'
                        || line.startsWith("  ", at)
                        || ((c == ',' || c == ';') && !line.startsWith(" ", at + 1));
            }
        }
        return Optional.empty();
    }

    static boolean hasDigit(String line) {
        for (int at = 0; at < line.length(); at++) {
            if (line.charAt(at) >= '0' && line.charAt(at) <= '9') {
                return true;
            }
        }
        return false;
    }
}
