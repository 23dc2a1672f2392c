package datapunk.lake.model.kind;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognises tables of dates and numbers that are not about money, such as a list of weights. Their header is English or
 * German and has no word of a statement, and their rows have no currency and no signs. Any other table may be a statement.
 */
public final class OrdinaryTables {
    private static final int MOST_HEADER_LINES = 8;
    private static final int FLAGS = Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE | Pattern.COMMENTS;

    private static final Pattern DATE_HEADING = Pattern.compile(
            "(?m) (?:^|[,;|\\t\"]|\\x20\\x20) \\x20? (?:date|datum|day|tag) (?: \\x20?[,;|\\t\"] | \\x20\\x20 | \\x20(?-i:\\p{Lu}) | $ )",
            FLAGS);
    private static final Pattern OTHER_LANGUAGE = Pattern.compile("[\\p{L}&&[^a-zA-ZäöüÄÖÜß]]");
    private static final Pattern MONEY_WORD = Pattern.compile("""
            price | cost | total | charge | pay | paid | spen[dt] | expens | income | credit | deposit | money | cash | purchase
            | merchant | vendor | shop | store | transaction | card | account | bank | iban | currency | description | details
            | narrative | reference | memo | value | gross | preis | kosten | ausg[aä] | ein(?:nahm|gang) | zahl(?:ung|er) | geld
            | gebühr | haben | gutschrift | händler | empfänger | konto | karte | währung | zweck | beschreibung | buchung
            | (?:in|out)flow | salary | gehalt | lastschrift | libell | prix | omschrijving | [ck]astka | iznos | znesek
            | (?<!\\p{L}) (?:sum\\p{L}{0,2}+ | amt | fees? | net | in | out | [cd]r | wert | text | euros? | dollars?) (?!\\p{L}|\\x20\\p{L})""", FLAGS);
    private static final Pattern CURRENCY_OR_SIGN = Pattern.compile("""
            \\p{Sc} | (?<!\\p{L}) (?:EUR|USD|GBP|CHF|[CA][AU]D|NZD|JPY|INR|PLN|CZK|HUF|[SND][EOK]K|kr) (?!\\p{L})
            | (?<![\\d\\p{L}]) [-+−(] \\d | \\d[.,]\\d\\d [\\x20;,]? (?:[-+SH]|[CD][Rr]) (?![\\p{L}\\d])""", Pattern.COMMENTS);

    private OrdinaryTables() {}

    /** Whether a whole text is such a table. */
    public static boolean isOne(String text) {
        List<String> lines = text.lines().toList();
        int first = (int)
                lines.stream().takeWhile(line -> !PaymentRows.hasDigit(line)).count();
        return hasOneAt(lines, first, lines.size());
    }

    /** Whether some lines are the rows of such a table. Its header is in the lines without digits above them. */
    static boolean hasOneAt(List<String> lines, int first, int end) {
        int start = first;
        while (start > 0 && first - start < MOST_HEADER_LINES && !PaymentRows.hasDigit(lines.get(start - 1))) {
            start--;
        }
        String header = String.join("\n", lines.subList(start, first));
        return DATE_HEADING.matcher(header).find()
                && !OTHER_LANGUAGE.matcher(header).find()
                && !PaymentRows.AMOUNT_NAME.matcher(header).find()
                && !MONEY_WORD.matcher(header).find()
                && lines.subList(start, end).stream().noneMatch(CURRENCY_OR_SIGN.asPredicate());
    }
}
