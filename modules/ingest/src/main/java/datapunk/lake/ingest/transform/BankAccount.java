package datapunk.lake.ingest.transform;

import java.util.List;

/** Recognises international numbers of bank accounts (IBAN) by their country, their length and their check digits. */
final class BankAccount {
    private static final int SHORTEST = 15;
    private static final int COUNTRY = 2;
    private static final int PREFIX = 4;
    private static final int LETTERS = 26;
    private static final int MODULUS = 97;
    private static final String GAPS = " \u00a0\u202f-\n";

    /** Each length with its countries. Source: SWIFT's IBAN registry. */
    private static final String REGISTRY = """
            15 NO
            16 BE
            18 DK FI FK FO GL NL SD
            19 MK SI
            20 AT BA EE KZ LT LU MN XK
            21 CH HR LI LV
            22 BG BH CR DE GB GE IE ME RS VA
            23 AE GI IL IQ OM SO TL
            24 AD CZ ES MD PK RO SA SE SK TN VG
            25 LY PT ST
            26 IS TR
            27 BI DJ FR GR IT MC MR SM
            28 AL AZ BY CY DO GT HN HU LB NI PL SV
            29 BR EG PS QA UA
            30 JO KW MU YE
            31 MT SC
            32 LC
            33 RU""";

    private static final int[] LENGTHS = listLengths();

    private BankAccount() {}

    private static int[] listLengths() {
        int[] lengths = new int[LETTERS * LETTERS];
        REGISTRY.lines().map(line -> List.of(line.split(" ", -1))).forEach(words -> {
            for (String country : words.subList(1, words.size())) {
                lengths[toIndex(country.charAt(0)) * LETTERS + toIndex(country.charAt(1))] =
                        Integer.parseInt(words.getFirst());
            }
        });
        return lengths;
    }

    /** Whether a text has an IBAN. None has a small letter after its country, so the search jumps over ordinary words. */
    static boolean occursIn(String text) {
        int step = SHORTEST - COUNTRY - 1;
        int from = 0;
        for (int at = SHORTEST - 2; at + 1 < text.length(); at += step) {
            if (mayBeInside(text.charAt(at)) && mayBeInside(text.charAt(at + 1))) {
                for (from = Math.max(from, at - step - 1); from < at - 1; from++) {
                    if (end(text, from, text.length()) > from) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Masks the IBAN in the word that begins here. @return its end, or the begin if there is none */
    static int mask(String in, int word, int end, Masks masks) {
        int from = word;
        if (in.charAt(word) == 'I' && in.startsWith("IBAN", word)) {
            from += "IBAN".length(); // The text of a PDF may lack the space.
        } else if (word > 0 && in.charAt(word - 1) == '\\' && "nrt".indexOf(in.charAt(word)) >= 0) {
            from++; // An escape of JSON.
        }
        int to = end(in, from, end);
        return to > from ? masks.addAccount(in, from, to) : word;
    }

    /** The end of an IBAN that begins here, or the begin. */
    private static int end(String in, int from, int end) {
        if (end - from < SHORTEST || !isDigit(in.charAt(from + PREFIX - 1))) {
            return from;
        }
        int first = toIndex(in.charAt(from));
        int second = toIndex(in.charAt(from + 1));
        if (first < 0 || second < 0 || !isDigit(in.charAt(from + COUNTRY))) {
            return from;
        }
        int length = LENGTHS[first * LETTERS + second];
        int rest = 0;
        int at = from + PREFIX;
        for (int count = PREFIX; count < length; count++, at++) {
            at += at < end && isGap(in.charAt(at)) ? 1 : 0;
            if (at == end || !(isDigit(in.charAt(at)) || isCapital(in.charAt(at)))) {
                return from;
            }
            rest = append(rest, in.charAt(at));
        }
        for (int i = from; i < from + PREFIX; i++) {
            rest = append(rest, in.charAt(i));
        }
        boolean isWhole = at == end || !Character.isLetterOrDigit(in.charAt(at)) || in.startsWith("BIC", at);
        return length > 0 && rest == 1 && isWhole ? at : from;
    }

    /** One step of the check of ISO 7064, in which the letters count from 10. */
    private static int append(int rest, char c) {
        return (isDigit(c) ? rest * 10 + c - '0' : rest * 100 + toIndex(c) + 10) % MODULUS;
    }

    /** The position of a letter in the alphabet, or -1. */
    private static int toIndex(char c) {
        return isCapital(c) ? c - 'A' : c >= 'a' && c <= 'z' ? c - 'a' : -1;
    }

    private static boolean mayBeInside(char c) {
        return c < 'a' || (c > 'z' && isGap(c));
    }

    private static boolean isGap(char c) {
        return GAPS.indexOf(c) >= 0;
    }

    private static boolean isCapital(char c) {
        return c >= 'A' && c <= 'Z';
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
