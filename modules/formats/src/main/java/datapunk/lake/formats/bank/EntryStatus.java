package datapunk.lake.formats.bank;

import java.util.Set;

/** What the word in a statement's column of statuses means. */
enum EntryStatus {
    BOOKED,
    PENDING,
    /** No money has moved. */
    VOID;

    private static final Set<String> PENDING_WORDS = Set.of(
            "pending",
            "uncleared",
            "authorised",
            "authorized",
            "authorisation",
            "authorization",
            "processing",
            "reserved",
            "vorgemerkt",
            "umsatzvorgemerkt",
            "ausstehend",
            "offen",
            "reserviert",
            "pendiente",
            "enattente",
            "insospeso",
            "inbehandeling");
    private static final Set<String> VOID_WORDS = Set.of(
            "declined",
            "reverted",
            "failed",
            "denied",
            "rejected",
            "cancelled",
            "canceled",
            "abgelehnt",
            "fehlgeschlagen",
            "ruckgangiggemacht");

    static EntryStatus of(String word) {
        String simple = word.isEmpty() || Character.isDigit(word.charAt(0)) ? "" : ColumnNames.simplify(word);
        if (PENDING_WORDS.contains(simple)) {
            return PENDING;
        }
        return VOID_WORDS.contains(simple) ? VOID : BOOKED;
    }
}
