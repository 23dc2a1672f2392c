package datapunk.lake.formats.bank;

import datapunk.lake.model.text.WordPattern;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How a payment was made. */
enum PaymentMethod {
    CASH("\\b(atm|cash\\w*|cwdl|cpt)\\b|bargeld|geldautomat|barauszahlung"),
    FEE("\\b(fees?|srvchg|chrg|chg)\\b|entgelt|gebühr|gebuehr"),
    CARD("\\b(pos|deb|sale|visa|ccrd|mcrd|contactless|presentment)\\b|card(\\b|_)|karte"),
    DEBIT("\\b(d/?d|ddt|[ir]ddt)\\b|direct ?debit|lastschr"),
    TRANSFER(
            "\\b(xfer|trf|tfr|fp[io]|[ir]cdt|[ir]rct|directdep|wire|standing order|faster payment)\\b|transfer|berw|dauerauftrag"),
    OTHER("");

    /** Words that name the method even in a free text, where "Cash" or "Visa" may be part of anything. */
    private static final Pattern CERTAIN = WordPattern.compile(
            "\\b(atm|pos|direct debit|standing order|debit card|card payment|geldautomat|kartenzahlung|lastschrift|dauerauftrag)\\b");

    private final Pattern words;

    PaymentMethod(String words) {
        this.words = WordPattern.compile(words);
    }

    /** Finds the method in the code or word that a bank has for the type of a payment. */
    static PaymentMethod ofType(String type) {
        String lower = type.toLowerCase(Locale.ROOT);
        return Stream.of(values())
                .filter(method -> method != OTHER && method.words.matcher(lower).find())
                .findFirst()
                .orElse(OTHER);
    }

    static PaymentMethod ofText(String text) {
        Matcher word = CERTAIN.matcher(text.toLowerCase(Locale.ROOT));
        return word.find() ? ofType(word.group()) : OTHER;
    }

    String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
