package datapunk.lake.model.kind;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds payments in JSON and XML by the names and values of their fields. The text may be cut, so it is not parsed. */
final class PaymentFields {
    /** A member of an object, an attribute or an element, with the start of its value. */
    private static final Pattern FIELD = Pattern.compile("""
            (?: "(?<member>[^"\\n]{1,60}+)" \\s{0,4}+ : \\s{0,4}+ "?+
              | \\s (?<attribute>[\\w:.-]{1,60}+) = ["']
              | < (?<element>[\\w:.-]{1,60}+) (?= (?:\\s[^<>]{0,200}+)?+ > \\s{0,40}+ (?<content>[^<]{0,30}+) ) )
            (?= (?<value>[^"'<>{}\\[\\n]{0,30}+) )""", Pattern.COMMENTS);

    /** The most fields that one payment has. */
    private static final int FIELDS_PER_ROW = 100;

    private static final Pattern NUMBER = Pattern.compile("[-+−€$£]{0,2}\\d");
    private static final Pattern LIKE_MONEY = Pattern.compile("[-+−€$£]|[\\d.,]{1,15}?[.,]\\d\\d(?!\\d)");
    private static final Pattern CURRENCY = Pattern.compile("(?i)currency|w(?:ä|ae)hrung|^ccy");
    private static final Pattern PARTY =
            Pattern.compile("(?i)payee|merchant|counterpart|creditor|iban|empf(?:ä|ae)nger|verwendungszweck");

    /**
     * The fields of a text.
     *
     * @param from the start of the line with the first field
     * @param firstRow the position of the first date or amount
     * @param to the end of the line with the last field
     */
    record Fields(int from, int firstRow, int to) {}

    private int count;
    private int dates;
    private int amounts;
    private int currencies;
    private boolean hasParty;
    private boolean hasCentsOrSign;

    private PaymentFields() {}

    /** Returns where the fields of a text are, if they are those of payments. */
    static Optional<Fields> find(String text) {
        if (!text.contains("\":") && !text.contains("\" :") && !text.contains("</") && !text.contains("/>")) {
            return Optional.empty();
        }
        var fields = new PaymentFields();
        int first = -1;
        int firstRow = -1;
        int last = -1;
        for (Matcher field = FIELD.matcher(text); field.find(); last = field.end()) {
            fields.add(field);
            first = first < 0 ? field.start() : first;
            firstRow = firstRow < 0 && fields.dates + fields.amounts > 0 ? field.start() : firstRow;
        }
        if (!fields.arePayments()) {
            return Optional.empty();
        }
        int end = text.indexOf('\n', last);
        return Optional.of(new Fields(text.lastIndexOf('\n', first) + 1, firstRow, end < 0 ? text.length() : end));
    }

    private void add(Matcher field) {
        count++;
        boolean isElement = field.start("element") >= 0;
        String name = field.group(isElement ? "element" : field.start("member") >= 0 ? "member" : "attribute");
        String value = field.group(isElement ? "content" : "value");
        boolean isNumber = NUMBER.matcher(value).lookingAt();
        if (PaymentRows.beginsWithDate(value)
                || (isNumber && PaymentRows.DATE_NAME.matcher(name).find())) {
            dates++;
        } else if (isNumber && PaymentRows.AMOUNT_NAME.matcher(name).find()) {
            amounts++;
            hasCentsOrSign |= LIKE_MONEY.matcher(value).lookingAt();
        } else if (CURRENCY.matcher(name).find()) {
            currencies++;
        } else {
            hasParty |= PARTY.matcher(name).find();
        }
    }

    /**
     * An amount may also be one of water, so something else must speak of money. Without named amounts, the
     * currencies stand for the rows, unless they are too few among the fields.
     */
    private boolean arePayments() {
        int rows = Math.min(dates, Math.max(amounts, FIELDS_PER_ROW * currencies >= count ? currencies : 0));
        return (hasParty && amounts > 0) ? rows > 0 : rows > 1 && (hasCentsOrSign || currencies > 0);
    }
}
