package datapunk.lake.search.spending;

import datapunk.lake.model.text.WordPattern;
import datapunk.lake.search.text.Tokens;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Compares the names in statements, which are in capitals, cut off and mixed with numbers, with other names. */
public final class MerchantNames {
    /** Words that say what kind of entry or company something is, and not who it is. They are written as keys. */
    private static final Set<String> FILLERS = Set.copyOf(listWords("""
            refund refunded return reversal chargeback credit debit card payment purchase pos visa transfer deposit from to at
            Erstattung Rückerstattung Rückzahlung Retoure Gutschrift Storno Lastschrift Überweisung Dauerauftrag
            Kartenzahlung Zahlung SEPA von an bei the and der die das und www com de net org co uk eu
            GmbH AG KG SE Ltd Inc LLC plc SA SARL BV
            """));

    /** A place with such a name is no shop, although "Home Depot" has the word. */
    private static final Set<String> PRIVATE_PLACES = Set.copyOf(listWords("home work Zuhause Arbeit office Büro"));

    private static final Pattern WEB_SHOP = WordPattern.compile(
            "(?i)\\b(www\\.|amazon|amzn|paypal|e-?commerce)|\\w\\.(com|net|org|io|de|at|ch|fr|nl|eu|co\\.uk|co\\.jp)\\b");

    private static final int SHORTEST_SELLER_WORD = 2;

    /** A counterparty of this many letters is taken for a longer name that the bank has cut off. */
    static final int SHORTEST_CUT_NAME = 15;

    private MerchantNames() {}

    /**
     * Returns what is equal for all entries of one counterparty, or nothing if the text names none. For example, both
     * "REFUND ZARA 0421" and "Zara" give "zara".
     */
    static String identify(String counterparty) {
        List<String> words = listWords(counterparty).stream()
                .filter(word -> !FILLERS.contains(word))
                .toList();
        List<String> plain = words.stream()
                .filter(word -> word.chars().noneMatch(Character::isDigit))
                .toList();
        return String.join("", plain.isEmpty() ? words : plain);
    }

    /** Whether the counterparty of a payment has the name of a place, as "BAECKEREI MOHR 0012" has "Bäckerei Mohr". */
    public static boolean hasName(String counterparty, String name) {
        return hasName(listWords(counterparty), listWords(name));
    }

    /** Does the same with their {@link #listWords}. */
    public static boolean hasName(List<String> counterparty, List<String> name) {
        String wanted = String.join("", name);
        if (wanted.isEmpty() || PRIVATE_PLACES.contains(wanted)) {
            return false;
        }
        for (int first = 0; first < counterparty.size(); first++) {
            int length = 0;
            int next = first;
            while (next < counterparty.size() && wanted.startsWith(counterparty.get(next), length)) {
                length += counterparty.get(next++).length();
            }
            if (length == wanted.length() || (next == counterparty.size() && length >= SHORTEST_CUT_NAME)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the text of a payment has a word of a seller's name, or a reference. */
    static boolean mentions(String text, String seller, String reference) {
        List<String> words = listWords(text);
        return listSellerWords(seller).stream().anyMatch(words::contains)
                || hasName(words, List.of(joinReference(reference)));
    }

    /** Lists the words that identify a seller. */
    static List<String> listSellerWords(String seller) {
        return listWords(seller).stream()
                .filter(word -> word.length() >= SHORTEST_SELLER_WORD && !FILLERS.contains(word))
                .toList();
    }

    /** Joins the words of a reference. The result is empty if it is too short to identify anything. */
    static String joinReference(String reference) {
        return reference.length() > 3 ? String.join("", listWords(reference)) : "";
    }

    /** Whether a counterparty is named like a shop on the web. */
    static boolean isWebShop(String counterparty) {
        return WEB_SHOP.matcher(counterparty).find();
    }

    /** Lists the words of a text, so that "Müller", "MUELLER" and "Muller" are equal. */
    public static List<String> listWords(String text) {
        return Tokens.sequence(text).stream()
                .map(word -> word.replace("ae", "a").replace("oe", "o").replace("ue", "u"))
                .toList();
    }
}
