package datapunk.lake.formats.bank;

import datapunk.lake.formats.ColumnRole;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The headers by which the columns of a statement are recognised. They are listed in {@code column-names.txt}. */
final class ColumnNames {
    static final ColumnNames BANK = new ColumnNames("bank");
    static final ColumnNames PAYPAL = new ColumnNames("paypal");
    static final ColumnNames REVOLUT = new ColumnNames("revolut");

    private static final int MAX_HEADER = 80;

    private final Map<String, List<String>> names = new HashMap<>();

    private ColumnNames(String section) {
        try (InputStream file = Objects.requireNonNull(ColumnNames.class.getResourceAsStream("column-names.txt"))) {
            new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .replace(",\n ", ",")
                    .lines()
                    .dropWhile(line -> !line.equals("[" + section + "]"))
                    .skip(1)
                    .takeWhile(line -> !line.isEmpty())
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(":", 2))
                    .forEach(parts -> names.put(
                            parts[0],
                            Stream.of(parts[1].split(","))
                                    .map(ColumnNames::simplify)
                                    .toList()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the letters and digits of a header, in lower case and without accents. */
    static String simplify(String header) {
        var simple = new StringBuilder();
        String start = header.substring(0, Math.min(header.length(), MAX_HEADER));
        String decomposed = Normalizer.normalize(start, Normalizer.Form.NFKD);
        for (int i = 0; i < decomposed.length(); i++) {
            if (Character.isLetterOrDigit(decomposed.charAt(i))) {
                simple.append(Character.toLowerCase(decomposed.charAt(i)));
            }
        }
        return simple.toString();
    }

    /** Returns the currency with which a header such as {@code Amount (EUR)} ends, or an empty text. */
    static String findCurrency(String header) {
        String inner = removeBracket(header);
        int start = Math.max(inner.lastIndexOf('('), Math.max(inner.lastIndexOf(' '), inner.lastIndexOf('_'))) + 1;
        return start > 0 && Currencies.isCurrency(inner.substring(start)) ? inner.substring(start) : "";
    }

    private static String removeBracket(String header) {
        String plain = Normalizer.normalize(header, Normalizer.Form.NFKC).replace('[', '(');
        return plain.endsWith(")") || plain.endsWith("]") ? plain.substring(0, plain.length() - 1) : plain;
    }

    /** Returns a header in the form in which it is looked up. */
    static String toKey(String header) {
        String inner = removeBracket(header);
        int currency = findCurrency(header).length();
        String name = inner.substring(0, inner.length() - currency);
        return simplify(
                currency > 0 && name.endsWith(" in ") ? name.substring(0, name.length() - "in ".length()) : name);
    }

    /** Rules out most rows quickly: every header has a name for the date. */
    boolean hasDateHeader(List<String> row) {
        List<String> known = names.getOrDefault(ColumnRole.BOOKED.code(), List.of());
        return row.stream()
                .anyMatch(cell ->
                        !cell.isEmpty() && !Character.isDigit(cell.charAt(0)) && known.contains(simplify(cell)));
    }

    /**
     * Lists the columns that may have a role, the best one first.
     *
     * @param keys the headers, from {@link #toKey}
     */
    List<Integer> find(String role, List<String> keys) {
        List<String> known = names.getOrDefault(role, List.of());
        ToIntFunction<Integer> rank =
                column -> known.indexOf(role.equals("text") ? stripNumber(keys.get(column)) : keys.get(column));
        return IntStream.range(0, keys.size())
                .boxed()
                .filter(column -> rank.applyAsInt(column) >= 0)
                .sorted(Comparator.comparingInt(rank))
                .toList();
    }

    private static String stripNumber(String key) {
        int end = key.length();
        while (end > 0 && Character.isDigit(key.charAt(end - 1))) {
            end--;
        }
        return key.substring(0, end);
    }
}
