package datapunk.lake.media.document;

import datapunk.lake.model.DividedWord;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Joins the words that are divided at the end of a line, on a page whose columns are laid out with spaces.
 *
 * <p>A word that ends with a hyphen at the end of a line or column takes the first word below it in the same column:
 *
 * <pre>
 * damage to the house-    is paid by the under-          damage to the household    is paid by the underwriter
 * hold of the insured     writer within a week     →          of the insured               within a week
 * </pre>
 *
 * <p>A column begins where several nearby lines have text after a gap. Without a dictionary, "house-hold" cannot be told
 * from "self-employed", so the halves are joined by the invisible {@link DividedWord#JOINT}, and search finds both the
 * word and its halves. If the page has one of the two spellings elsewhere, that one is used.
 */
final class DividedWords {
    private static final List<String> HYPHENS = List.of("-", "\u2010", "\u00ad");
    private static final Pattern FIRST_HALF =
            Pattern.compile("(?<![\\p{L}\\p{M}])([\\p{L}\\p{M}]++)[-\u2010\u00ad](?= |$)");
    private static final Pattern SECOND_HALF = Pattern.compile("(\\p{L}[\\p{L}\\p{M}]++)\\S*+");
    private static final Pattern CELL = Pattern.compile("(?<=^|^ |  )\\S");

    /** After these, the hyphen stands for the end of a later word, as in "pre- and post-war". */
    private static final Pattern CONJUNCTION = Pattern.compile("and|or|und|oder|bzw|sowie|och|og|eller");

    /** The lines of two columns need not be level, so the next one of a column can be a few lines further down. */
    private static final int MAX_LINES_DOWN = 3;

    private static final int MAX_INDENT = 10;
    private static final int NEARBY_LINES = 5;
    private static final int MIN_LINES_OF_COLUMN = 3;

    /** A header or footer may stand between the halves of a word that continues on the next page. */
    private static final int MARGIN_LINES = 3;

    /** Looking for the other spelling reads the whole page for each word. */
    private static final int MAX_SEARCHED_CHARS = 30_000;

    private final String page;
    private final List<StringBuilder> lines;
    private final List<NavigableSet<Integer>> cells;

    private DividedWords(String page) {
        this.page = page;
        lines = splitLines(page);
        cells = lines.stream()
                .<NavigableSet<Integer>>map(line -> CELL.matcher(line)
                        .results()
                        .map(MatchResult::start)
                        .collect(Collectors.toCollection(TreeSet::new)))
                .toList();
    }

    /** Two pages that follow each other. */
    record Pages(String first, String second) {}

    /** Returns the page with its divided words joined. */
    static String join(String page) {
        if (HYPHENS.stream().noneMatch(hyphen -> page.contains(hyphen + "\n") || page.contains(hyphen + "  "))) {
            return page;
        }
        var words = new DividedWords(page);
        IntStream.range(0, words.lines.size()).forEach(words::joinInLine);
        return String.join("\n", words.lines);
    }

    /** Joins a word that is divided between two pages. Their other words must have been joined. */
    static Pages joinAcross(String first, String second) {
        if (HYPHENS.stream().noneMatch(hyphen -> first.contains(hyphen + "\n"))) {
            return new Pages(first, second);
        }
        List<StringBuilder> above = splitLines(first);
        List<StringBuilder> below = splitLines(second);
        for (StringBuilder line : listMargin(above.reversed())) {
            Matcher half = FIRST_HALF.matcher(line).region(line.lastIndexOf(" ") + 1, line.length());
            for (StringBuilder next : half.find() ? listMargin(below) : List.<StringBuilder>of()) {
                int start = next.length() - next.toString().stripLeading().length();
                if (Character.isLowerCase(next.charAt(start))) {
                    line.replace(half.end() - 1, half.end(), takeSecondHalf(first, half.group(1), next, start));
                    return new Pages(String.join("\n", above), String.join("\n", below));
                }
            }
        }
        return new Pages(first, second);
    }

    private static List<StringBuilder> splitLines(String page) {
        return Stream.of(page.split("\n", -1)).map(StringBuilder::new).toList();
    }

    private static List<StringBuilder> listMargin(List<StringBuilder> lines) {
        return lines.stream()
                .filter(line -> !line.toString().isBlank())
                .limit(MARGIN_LINES)
                .toList();
    }

    /** Works from right to left, so that the positions of the other columns stay valid. */
    private void joinInLine(int number) {
        StringBuilder line = lines.get(number);
        List<MatchResult> halves = FIRST_HALF.matcher(line.toString()).results().toList();
        if (halves.isEmpty()) {
            return;
        }
        NavigableSet<Integer> columns = findColumns(number);
        // The first line of a paragraph may be indented.
        NavigableSet<Integer> starts = cells.get(number).stream()
                .filter(start -> start.equals(cells.get(number).first())
                        || !columns.subSet(start - MAX_INDENT, start + 1).isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        for (MatchResult half : halves.reversed()) {
            int end = half.end();
            if (end + 1 >= line.length() || line.charAt(end + 1) == ' ' || columns.contains(end + 1)) {
                joinWithNextLine(number, half, Objects.requireNonNullElse(starts.floor(half.start()), 0));
            }
        }
    }

    private NavigableSet<Integer> findColumns(int number) {
        Map<Integer, Long> counts =
                cells
                        .subList(Math.max(0, number - NEARBY_LINES), Math.min(cells.size(), number + NEARBY_LINES + 1))
                        .stream()
                        .flatMap(NavigableSet::stream)
                        .collect(Collectors.groupingBy(start -> start, Collectors.counting()));
        counts.values().removeIf(count -> count < MIN_LINES_OF_COLUMN);
        return new TreeSet<>(counts.keySet());
    }

    private void joinWithNextLine(int number, MatchResult half, int column) {
        for (int next = number + 1; next < Math.min(lines.size(), number + 1 + MAX_LINES_DOWN); next++) {
            Integer start = cells.get(next).ceiling(column - MAX_INDENT);
            if (start != null && start < half.end()) {
                String rest = takeSecondHalf(page, half.group(1), lines.get(next), start);
                lines.get(number).replace(half.end() - 1, half.end(), rest);
                return;
            }
        }
    }

    /** Returns what takes the place of the hyphen. If that is the word at a position of a line, it is blanked there. */
    private static String takeSecondHalf(String page, String first, StringBuilder line, int start) {
        Matcher word = SECOND_HALF.matcher(line).region(start, line.length());
        if (!word.lookingAt() || !canFollow(first, word.group(1))) {
            return "-";
        }
        String second = word.group(1);
        String rest = word.group();
        line.replace(start, word.end(), " ".repeat(rest.length()));
        if (page.length() <= MAX_SEARCHED_CHARS && page.contains(first + "-" + second)) {
            return "-" + rest;
        }
        return page.length() <= MAX_SEARCHED_CHARS && page.contains(first + second) ? rest : DividedWord.JOINT + rest;
    }

    /** A capital begins a word of its own, as in "Baden-Württemberg", unless both halves are in capitals. */
    private static boolean canFollow(String first, String second) {
        boolean isInCapitals = (first + second).chars().noneMatch(Character::isLowerCase);
        return (isInCapitals || Character.isLowerCase(second.charAt(0)))
                && !CONJUNCTION.matcher(second).matches();
    }
}
