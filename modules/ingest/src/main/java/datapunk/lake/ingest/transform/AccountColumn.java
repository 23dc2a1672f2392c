package datapunk.lake.ingest.transform;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Recognises the national numbers of accounts by the heading of their column. Where the cells of a row cannot be told
 * apart, as in the text of a PDF or of HTML, every long number in the rows counts.
 */
final class AccountColumn {
    private static final int LONGEST_HEADER = 1000;
    private static final int MOST_WORDS = 10;

    /** The most columns of a table that has a line for each cell. */
    private static final int MOST_CELL_LINES = 8;

    private static final int FLAGS = Pattern.CASE_INSENSITIVE | Pattern.COMMENTS;
    private static final Pattern NAME = Pattern.compile("(?:" + LabelledAccount.NAME + ") (?!\\p{L})", FLAGS);
    private static final Pattern HEADING = Pattern.compile(
            "(?: [\\p{L}\\x20_-]{0,20}? (?:" + LabelledAccount.NAME + ") | (?:bank\\x20?)? (?:account|konto) ) :?",
            FLAGS);
    private static final Pattern LONG_NUMBER =
            Pattern.compile("(?<!\\S)(?!20\\d\\d[01]\\d[0-3]\\d\\b)\\d{6,20}+(?!\\S)");

    /** A sort code or a date, which may be the first cell below the last heading. */
    private static final Pattern THREE_PARTS = Pattern.compile("\\d\\d(?:\\d\\d)?[-./ ]\\d\\d[-./ ]\\d\\d(?:\\d\\d)?");

    /** What separates the cells of a row. */
    private enum Layout {
        BARS("|"),
        TABS("\t"),
        SEMICOLONS(";"),
        COMMAS(","),
        GAPS("  "),
        SPACES(" "),
        LINES("\n");

        private final String separator;

        Layout(String separator) {
            this.separator = separator;
        }
    }

    private record Cell(int from, int to) {}

    private final String in;
    private final Layout layout;
    private final int width;
    private final List<Integer> columns;

    private int rows;

    /** How many more lines without a row may follow before the table has ended. */
    private int patience;

    /** Whether a value follows the heading directly, as in a form. The lines after it have other labels. */
    private boolean isForm;

    private AccountColumn(String in, Layout layout, int width, List<Integer> columns) {
        this.in = in;
        this.layout = layout;
        this.width = width;
        this.columns = columns;
        patience = measurePatience();
    }

    /** Masks the numbers in all such columns of a text. */
    static void mask(String in, Masks masks) {
        if (in.indexOf('\n') < 0 || !hasStem(in)) {
            return;
        }
        Optional<AccountColumn> table = Optional.empty();
        for (int from = 0; from < in.length(); from = findLineEnd(in, from) + 1) {
            Cell line = trim(in, from, findLineEnd(in, from));
            Cell whole = new Cell(from, findLineEnd(in, from));
            Optional<AccountColumn> begun = readHeader(in, whole);
            if (begun.isPresent()) {
                table = begun;
            } else if (table.isPresent()
                    && line.from() < line.to()
                    && !table.get().read(whole, masks)) {
                table = Optional.empty();
            }
        }
    }

    /** Whether a number begins a row, so that the heading just before it is that of another column. */
    static boolean isInOtherColumn(String in, int number) {
        int start = number;
        while (start > 0 && in.charAt(start - 1) != '\n' && !Character.isLetterOrDigit(in.charAt(start - 1))) {
            start--;
        }
        if (start < 2 || in.charAt(start - 1) != '\n') {
            return false;
        }
        var row = new Cell(start, findLineEnd(in, start));
        return readHeader(in, new Cell(in.lastIndexOf('\n', start - 2) + 1, start - 1))
                .filter(table -> table.width > 1 && !table.columns.contains(0))
                .filter(table -> split(in, row, table.layout).size() == table.width)
                .isPresent();
    }

    private static boolean hasStem(String text) {
        return LabelledAccount.STEMS.stream().anyMatch(text.toLowerCase(Locale.ROOT)::contains);
    }

    private static int findLineEnd(String in, int from) {
        int end = in.indexOf('\n', from);
        return end < 0 ? in.length() : end;
    }

    private static Optional<AccountColumn> readHeader(String in, Cell line) {
        String text = line.to() - line.from() > LONGEST_HEADER
                ? ""
                : in.substring(line.from(), line.to()).strip();
        if (!hasStem(text)) {
            return Optional.empty();
        }
        for (Layout layout : List.of(Layout.BARS, Layout.TABS, Layout.SEMICOLONS, Layout.COMMAS, Layout.GAPS)) {
            List<Cell> cells = split(in, line, layout);
            List<Integer> columns = IntStream.range(0, cells.size())
                    .filter(column -> select(HEADING, in, cells.get(column)).matches())
                    .boxed()
                    .toList();
            if (cells.size() > 1 && !columns.isEmpty() && cells.stream().noneMatch(cell -> isValue(in, cell))) {
                return Optional.of(new AccountColumn(in, layout, cells.size(), columns));
            }
        }
        return findLayoutWithoutCells(text).map(layout -> new AccountColumn(in, layout, 1, List.of(0)));
    }

    /** Unlike a sentence, a header is short, and at least half of its words begin with a capital. */
    private static Optional<Layout> findLayoutWithoutCells(String line) {
        Matcher name = NAME.matcher(line);
        if (!name.find() || line.chars().anyMatch(c -> Character.isDigit(c) || c == ':' || c == '•')) {
            return Optional.empty();
        }
        if (name.start() == 0 && name.end() == line.length()) {
            return Optional.of(Layout.LINES);
        }
        String[] words = line.split(" +", -1);
        long capitals = Stream.of(words)
                .filter(word -> Character.isUpperCase(word.charAt(0)))
                .count();
        boolean isSentence = name.end() < line.length() && ".,?!".indexOf(line.charAt(line.length() - 1)) >= 0;
        if (isSentence || words.length > MOST_WORDS) {
            return Optional.empty();
        }
        if (capitals == 1 && HEADING.matcher(line).matches() && words.length <= 3) {
            return Optional.of(Layout.LINES);
        }
        return 2 * capitals >= words.length ? Optional.of(Layout.SPACES) : Optional.empty();
    }

    private static boolean isValue(String in, Cell cell) {
        return cell.from() < cell.to() && (Character.isDigit(in.charAt(cell.from())) || in.charAt(cell.from()) == '•');
    }

    /** Masks a line that is not blank, and returns whether the table may go on. */
    private boolean read(Cell line, Masks masks) {
        boolean isRow = switch (layout) {
            case LINES -> readCellLine(trim(in, line.from(), line.to()), masks);
            case SPACES -> maskLongNumbers(line, masks);
            default -> readCells(line, masks);
        };
        rows++;
        patience = isRow ? measurePatience() : patience - 1;
        return patience >= 0;
    }

    private int measurePatience() {
        return layout != Layout.LINES ? 1 : isForm ? 0 : MOST_CELL_LINES - 1;
    }

    private boolean readCellLine(Cell cell, Masks masks) {
        if (select(THREE_PARTS, in, cell).matches()) {
            return false;
        }
        boolean isAccount = maskCell(cell, masks) || in.charAt(cell.from()) == '•';
        isForm |= rows == 0 && isAccount;
        return isAccount;
    }

    private boolean readCells(Cell line, Masks masks) {
        List<Cell> cells = split(in, line, layout);
        if (layout == Layout.GAPS && cells.size() != width) {
            // An empty cell leaves no trace between gaps.
            return cells.size() > 1 && maskLongNumbers(line, masks);
        }
        columns.stream().filter(column -> column < cells.size()).forEach(column -> maskCell(cells.get(column), masks));
        return cells.size() > 1;
    }

    private boolean maskCell(Cell cell, Masks masks) {
        boolean isNumber = LabelledAccount.isNumber(in, cell.from(), cell.to());
        if (isNumber) {
            masks.addAccount(in, cell.from(), cell.to());
        }
        return isNumber;
    }

    private boolean maskLongNumbers(Cell line, Masks masks) {
        boolean hasAny = false;
        for (Matcher number = select(LONG_NUMBER, in, line); number.find(); hasAny = true) {
            masks.addAccount(in, number.start(), number.end());
        }
        return hasAny;
    }

    private static Matcher select(Pattern pattern, String in, Cell cell) {
        return pattern.matcher(in).region(cell.from(), cell.to());
    }

    private static List<Cell> split(String in, Cell line, Layout layout) {
        List<Cell> cells = new ArrayList<>();
        boolean isQuoted = false;
        int from = line.from();
        for (int at = from; at <= line.to(); at++) {
            if (at == line.to() || (!isQuoted && in.startsWith(layout.separator, at))) {
                Cell cell = trim(in, from, at);
                if (layout != Layout.GAPS || cell.from() < cell.to()) {
                    cells.add(cell);
                }
                from = at + 1;
            } else if (in.charAt(at) == '"') {
                isQuoted = !isQuoted;
            }
        }
        return cells;
    }

    /** Leaves out the spaces, quotation marks and emphasis around a cell. */
    private static Cell trim(String in, int start, int end) {
        int from = start;
        int to = end;
        while (from < to && isDecoration(in.charAt(from))) {
            from++;
        }
        while (to > from && isDecoration(in.charAt(to - 1))) {
            to--;
        }
        return new Cell(from, to);
    }

    private static boolean isDecoration(char c) {
        return c <= ' ' || "\"'*`\u00a0".indexOf(c) >= 0;
    }
}
