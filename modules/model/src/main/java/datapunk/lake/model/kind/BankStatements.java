package datapunk.lake.model.kind;

import datapunk.lake.model.kind.PaymentRows.Row;
import datapunk.lake.model.kind.PaymentRows.Table;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Recognises a bank or card statement in any text, so that it belongs to {@link KindGroup#MONEY} wherever it lies.
 *
 * <p>A statement has rows with a date and an amount. One row is enough if the text calls itself a statement. Otherwise
 * it takes two below a header or three with words, and one less if the text has nothing else. The items of an invoice do
 * not count, nor do {@link OrdinaryTables}. In JSON and XML, the rows are {@link PaymentFields}.
 */
public final class BankStatements {
    /** The attribute of a document that the lake proposes to read as a statement. */
    public static final String ATTRIBUTE = "possibleStatement";

    /** Takes the place of a statement that is left out. */
    private static final String MASK = "•••";

    /** How many lines around a table may say what it is. */
    private static final int CONTEXT_LINES = 40;

    private static final int FLAGS = Pattern.CASE_INSENSITIVE | Pattern.COMMENTS;

    /** The marks of OFX, CAMT, MT940 and QIF. */
    private static final List<String> FORMATS =
            List.of("<STMTTRN>", "CdtDbtInd>", "\n:61:", "!Type:Bank", "!Type:CCard", "!Type:Cash");

    /** A table without any cents counts only with one of these in its header. */
    private static final List<String> AMOUNT_STEMS = List.of("mount", "MOUNT", "ebit", "etrag", "alance", "ontant");

    private static final Pattern NAME = Pattern.compile("""
            (?:bank|card|account)\\sstatement | statement\\s(?:of\\saccount|period) | (?:opening|closing|new|ending)\\sbalance
            | balance\\s(?:brought|carried) | kontoauszug | kontostand | kartenabrechnung | (?:alter|neuer)\\ssaldo
            | relev[eé]\\sde\\scompte | extracto\\sbancario | estratto\\sconto | rekeningafschrift""", FLAGS);
    private static final Pattern INVOICE = Pattern.compile(
            "(?<!\\p{L}) (?:invoice|receipt|your\\s(?:order|booking)|rechnung|quittung|bestellung|facture) (?!\\p{L})",
            FLAGS);
    private static final Pattern INVOICE_MARKUP = Pattern.compile("<(?:\\w{1,10}:)?(?:CrossIndustry)?Invoice[\\s>]");
    private static final Pattern VERSION = Pattern.compile("(?:version|release|patch)\\D{1,8}\\d{1,3}\\.\\d\\d", FLAGS);
    private static final Pattern VERSION_NUMBER = Pattern.compile("(\\d\\d?)\\.(\\d\\d)(?: -)?");
    private static final Pattern WORD = Pattern.compile("\\p{L}{3}");
    private static final Pattern TIME_OF_DAY = Pattern.compile("([01]?\\d|2[0-4])\\.[0-5][05]");
    private static final Pattern CENTS = Pattern.compile("\\d[.,]\\d\\d(?!\\d)");

    /** The first and last line of a statement. */
    private record Part(int first, int last) {}

    private final List<String> lines;

    private BankStatements(String text) {
        lines = List.of(text.replace('\f', '\n').split("\n", -1));
    }

    /** Whether a text is or contains a statement. */
    public static boolean occurIn(String text) {
        return isExport(text)
                || (mayHaveAmounts(text)
                        && (findFields(text).isPresent()
                                || new BankStatements(text).find().isPresent()));
    }

    /** Returns a text without its statement; the same object if it has none. */
    public static String remove(String text) {
        if (isExport(text)) {
            return MASK;
        }
        if (!mayHaveAmounts(text)) {
            return text;
        }
        String rest = findFields(text)
                .map(fields -> text.substring(0, fields.from()) + MASK + text.substring(fields.to()))
                .orElse(text);
        var finder = new BankStatements(rest);
        return finder.find().map(finder::leaveOut).orElse(rest);
    }

    /** Counts the lines of a text that stand for a table which was left out. */
    public static int countGaps(String text) {
        return text.contains(MASK) ? (int) text.lines().filter(MASK::equals).count() : 0;
    }

    private static Optional<PaymentFields.Fields> findFields(String text) {
        return PaymentFields.find(text)
                .filter(fields -> !INVOICE_MARKUP
                        .matcher(text)
                        .region(0, fields.firstRow())
                        .find());
    }

    private static boolean isExport(String text) {
        return FORMATS.stream().anyMatch(text::contains);
    }

    /** Rules out most texts much faster than reading their lines. */
    private static boolean mayHaveAmounts(String text) {
        return hasCents(text, '.')
                || hasCents(text, ',')
                || AMOUNT_STEMS.stream().anyMatch(text::contains);
    }

    private static boolean hasCents(String text, char mark) {
        for (int at = text.indexOf(mark, 1); at > 0 && at + 2 < text.length(); at = text.indexOf(mark, at + 1)) {
            if (Character.isDigit(text.charAt(at - 1))
                    && Character.isDigit(text.charAt(at + 2))
                    && (at + 3 == text.length() || !Character.isDigit(text.charAt(at + 3)))) {
                return true;
            }
        }
        return false;
    }

    /** A statement may go on after a page break, so it reaches from the first table to the last. */
    private Optional<Part> find() {
        List<Table> tables = PaymentRows.findTables(lines);
        if (tables.stream().noneMatch(this::isStatement)) {
            return Optional.empty();
        }
        Table top = tables.getFirst();
        Table bottom = tables.getLast();
        int first = Math.max(0, top.first() - (top.hasHeader() ? 0 : countOuterLines(top)));
        int last = bottom.rows().getLast().last() + Math.max(countOuterLines(bottom), countLinesOfOpenRow(bottom));
        return Optional.of(new Part(first, Math.min(lines.size() - 1, last)));
    }

    /**
     * Where each cell has a line and the amount comes first, a date is paired with the amount of the next row. Counts the
     * lines of the last row that are then left over.
     */
    private int countLinesOfOpenRow(Table table) {
        List<Row> rows = table.rows();
        Row row = rows.getLast();
        int width =
                rows.size() > 1 ? row.first() - rows.get(rows.size() - 2).first() : (row.last() - table.first()) / 2;
        boolean isOpen = row.last() > row.first()
                && join(row.last() + 1, row.last() + Math.max(1, width)).lines().anyMatch(PaymentRows::beginsWithDate);
        return isOpen ? width - 1 : 0;
    }

    /** The lines of a row that lie before its date or after its amount. Only the distance of two rows shows them. */
    private static int countOuterLines(Table table) {
        List<Row> rows = table.rows();
        int before = rows.size() > 1 ? rows.get(rows.size() - 2).last() : table.first();
        return Math.max(0, rows.getLast().first() - before - 1);
    }

    private boolean isStatement(Table table) {
        List<Row> rows = table.rows();
        int end = rows.getLast().last() + 1;
        String before = join(table.first() - CONTEXT_LINES, table.first());
        if (NAME.matcher(before + join(table.first(), end + CONTEXT_LINES)).find()) {
            return true;
        }
        if (INVOICE.matcher(before).find()) {
            return false;
        }
        boolean isAlone = table.first() <= 1 && join(end, end + CONTEXT_LINES).isBlank();
        if (table.hasHeader()) {
            return rows.size() > 1 || isAlone || countLinesOfOpenRow(table) > 0;
        }
        String text = join(table.first(), end);
        return rows.size() > (isAlone ? 1 : 2)
                && WORD.matcher(text).find()
                && !OrdinaryTables.hasOneAt(lines, table.first(), end)
                && !VERSION.matcher(text).find()
                && !areNumbered(rows)
                && !rows.stream().map(Row::amount).allMatch(TIME_OF_DAY.asMatchPredicate());
    }

    /** Whether most amounts go up or down in steps of 0.01, as the versions in a list of changes do. */
    private static boolean areNumbered(List<Row> rows) {
        int[] numbers = rows.stream()
                .map(row -> VERSION_NUMBER.matcher(row.amount()))
                .filter(Matcher::matches)
                .mapToInt(number -> Integer.parseInt(number.group(1) + number.group(2)))
                .toArray();
        long steps = IntStream.range(1, numbers.length)
                .filter(at -> Math.abs(numbers[at] - numbers[at - 1]) == 1)
                .count();
        return 2 * steps > rows.size();
    }

    private String join(int from, int to) {
        return lines.subList(Math.max(0, from), Math.min(lines.size(), to)).stream()
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** The lines with amounts around the rows go too, because they have the balances. */
    private String leaveOut(Part part) {
        var kept = new StringBuilder();
        for (int at = 0; at < lines.size(); at++) {
            boolean isNear = at >= part.first() - CONTEXT_LINES && at <= part.last() + CONTEXT_LINES;
            if (at == part.first()) {
                kept.append(MASK).append('\n');
            } else if ((at < part.first() || at > part.last())
                    && !(isNear && CENTS.matcher(lines.get(at)).find())) {
                kept.append(lines.get(at)).append('\n');
            }
        }
        return kept.toString().strip();
    }
}
