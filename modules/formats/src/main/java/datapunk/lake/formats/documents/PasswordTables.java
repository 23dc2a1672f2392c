package datapunk.lake.formats.documents;

import datapunk.lake.model.text.WordPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds tables with a column of passwords in plain text. Masking misses these, because no label stands beside them.
 *
 * <p>Such a table begins at its header, which may be in any row. In running text, the header must also name a column
 * that usually goes with passwords: {@code Site | Password} is one, and {@code Password | see page 3} is not. The table
 * ends before two lines that have no cells, because a single one may be a subheading. Three or more columns above a
 * row of the same width need no such name.
 */
public final class PasswordTables {
    /** Takes the place of the rows that are left out. */
    public static final String MASK = "•••";

    private static final int MAX_NAME_LENGTH = 30;
    private static final int NEAR_CELLS = 4;
    private static final String WORDS =
            "(pass(words?|wort|w.{1,2}rter|phrase|code|wd)|kennw(ort|.{1,2}rter)|pwd?|mots? de passe|contrase.{1,2}as?|wachtwoord)";
    private static final Pattern WORD = Pattern.compile("(?i)(?<![a-z\\d])" + WORDS + "(?![a-z])");
    private static final Pattern NAME = Pattern.compile(
            "(?i)((new|old|current|initial|admin|login|master|wi-?fi|wlan|pin)[-_ /]*)?" + WORDS + " ?([(/].*)?:?");
    private static final Pattern COMPANION = Pattern.compile(
            "(?i)((web ?)?(site|seite)|url|user|(be)?nutzer|login|account|konto|e-?mail|service|dienst|anbieter"
                    + "|name|host|server|system|app|network|ssid|identifiant|utilisateur|usuario)s?([-_ ]?(name|id|address))?:?");
    private static final Pattern TOPIC = WordPattern.compile(
            "(?i)\\b(reset|changed?|forgot(ten)?|lost|update|expired|policy|manager|.{1,2}ndern|vergessen|zur.{1,2}cksetzen)\\b");
    private static final Pattern SENTENCE = Pattern.compile("(?i)\\p{L}{4}[.!]\\s*$|, (and|or) |( \\p{L}++){5}");
    private static final Pattern DECORATION = Pattern.compile("[\"*`]");
    private static final Pattern FEW_NAMES = Pattern.compile("[-\\p{L}]++( (?!and |und |or |oder )[-\\p{L}]++){2,5}");
    private static final Pattern FEW_WORDS = Pattern.compile("^\\S++(\\s\\S++){1,6}$");
    private static final Pattern BAR = Pattern.compile("\\|");
    private static final Pattern GAP = Pattern.compile("\t| {2}");
    private static final List<Pattern> SEPARATORS = List.of(BAR, GAP, Pattern.compile(";"), Pattern.compile(","));
    private static final List<String> STEMS = List.of("pass", "kennw", "pw", "contrase", "wachtw");

    private PasswordTables() {}

    /** Whether a sheet has such a column. Its cells are separated by tabs or by two spaces. */
    public static boolean isInSheet(String sheet) {
        return mentionsPasswords(sheet) && sheet.lines().anyMatch(line -> isHeader(split(line, GAP)));
    }

    /** Returns a text without such tables. */
    public static String remove(String text) {
        if (!mentionsPasswords(text)) {
            return text;
        }
        List<String> lines = List.of(text.split("\n", -1));
        List<String> kept = new ArrayList<>();
        int at = 0;
        while (at < lines.size()) {
            Optional<Pattern> row = findRowPattern(lines, at);
            int last = row.isPresent() ? findLastRow(lines, at, row.get()) : at;
            kept.add(last > at ? MASK : lines.get(at));
            at = last + 1;
        }
        return String.join("\n", kept);
    }

    /**
     * Finds where such a table begins in a text that does not show its borders: one with a line for each cell, or with
     * bars between the cells that are not empty. Where it ends is unknown.
     */
    public static OptionalInt findOpenTable(String text) {
        List<String> lines = mentionsPasswords(text) ? List.of(text.split("\n", -1)) : List.of();
        int start = 0;
        for (int at = 0; at + 1 < lines.size(); start += lines.get(at++).length() + 1) {
            List<String> cells = split(lines.get(at), BAR);
            if (cells.stream().anyMatch(PasswordTables::isName) || hasUsualColumns(cells) || isAmongNames(lines, at)) {
                return OptionalInt.of(start);
            }
        }
        return OptionalInt.empty();
    }

    private static boolean isAmongNames(List<String> lines, int at) {
        return mayBeName(lines.get(at))
                && !isTopic(lines.get(at))
                && lines.subList(Math.max(0, at - NEAR_CELLS), Math.min(lines.size(), at + NEAR_CELLS + 1)).stream()
                        .anyMatch(COMPANION.asMatchPredicate());
    }

    /** If a line is a header, returns what the rows below it contain. */
    private static Optional<Pattern> findRowPattern(List<String> lines, int at) {
        String line = lines.get(at);
        if (!mentionsPasswords(line)) {
            return Optional.empty();
        }
        if (isHeaderWithoutGaps(line)) {
            return Optional.of(FEW_WORDS);
        }
        for (Pattern separator : List.of(BAR, GAP)) {
            List<String> cells = split(line, separator);
            boolean isAboveRow =
                    at + 1 < lines.size() && split(lines.get(at + 1), separator).size() == cells.size();
            if (isAboveRow
                    && cells.size() > 2
                    && !line.contains(":")
                    && cells.stream().skip(1).anyMatch(PasswordTables::isName)) {
                return Optional.of(separator);
            }
        }
        // A sentence such as "Give your name, email, password, and age." has commas too.
        List<Pattern> separators = SENTENCE.matcher(line).find() ? List.of(BAR, GAP) : SEPARATORS;
        return separators.stream()
                .filter(separator -> hasUsualColumns(split(line, separator)))
                .findFirst();
    }

    /** OCR and the stored text of a PDF have single spaces between cells, as in {@code Site User Password}. */
    private static boolean isHeaderWithoutGaps(String line) {
        if (!FEW_NAMES.matcher(line).matches() || isTopic(line)) {
            return false;
        }
        long columns = Stream.of(line.split(" "))
                .filter(word -> Character.isUpperCase(word.charAt(0)))
                .filter(COMPANION.asMatchPredicate())
                .count();
        return columns > 1;
    }

    private static int findLastRow(List<String> lines, int header, Pattern row) {
        int last = header;
        int others = 0;
        for (int i = header + 1; i < lines.size() && others < 2; i++) {
            if (row.matcher(lines.get(i)).find()) {
                last = i;
                others = 0;
            } else if (!lines.get(i).isBlank()) {
                others++;
            }
        }
        return last;
    }

    private static List<String> split(String line, Pattern separator) {
        return clean(separator.splitAsStream(line));
    }

    /** Returns the cells that are not empty, without quotation marks and emphasis. */
    static List<String> clean(Stream<String> cells) {
        return cells.map(cell -> DECORATION
                        .matcher(cell)
                        .replaceAll("")
                        .replace('\u00a0', ' ')
                        .strip())
                .filter(cell -> !cell.isEmpty())
                .toList();
    }

    /** Whether a text has a word for passwords. The stems rule out most texts much faster than the pattern. */
    static boolean mentionsPasswords(String text) {
        return STEMS.stream().anyMatch(text.toLowerCase(Locale.ROOT)::contains)
                && WORD.matcher(text).find();
    }

    /** Whether a cell could be the name of such a column. */
    static boolean mayBeName(String cell) {
        return cell.length() < MAX_NAME_LENGTH && mentionsPasswords(cell);
    }

    /** Whether a row of something that is known to be a table is such a header. */
    static boolean isHeader(List<String> cells) {
        return hasUsualColumns(cells)
                || (!isLabelledPassword(cells) && cells.stream().anyMatch(PasswordTables::isName));
    }

    /** Whether a row is that of a form, with a label and one password. */
    static boolean isLabelledPassword(List<String> cells) {
        return cells.size() == 2 && isName(cells.getFirst());
    }

    /** An abbreviation alone is not enough: PW is also Palau, or somebody's initials. */
    private static boolean isName(String cell) {
        return cell.length() > 3 && mayBeName(cell) && NAME.matcher(cell).matches();
    }

    /** Whether a cell only speaks of passwords, as "Reset password" does in a list of tasks. */
    private static boolean isTopic(String cell) {
        return TOPIC.matcher(cell).find();
    }

    private static boolean hasUsualColumns(List<String> cells) {
        boolean isForm = cells.stream().anyMatch(cell -> cell.contains(":"))
                && !cells.stream().allMatch(cell -> cell.endsWith(":"));
        return !isForm
                && cells.stream().anyMatch(cell -> isName(cell) || (mayBeName(cell) && !isTopic(cell)))
                && cells.stream().anyMatch(COMPANION.asMatchPredicate());
    }
}
