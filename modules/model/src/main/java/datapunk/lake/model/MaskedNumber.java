package datapunk.lake.model;

/** The form in which the lake keeps the number of an account or card: {@code •••6890}. */
public final class MaskedNumber {
    private static final int KEPT = 4;

    private MaskedNumber() {}

    /** Masks all but the last four letters and digits. */
    public static String of(String number) {
        var kept = new StringBuilder();
        for (int at = number.length() - 1; at >= 0 && kept.length() < KEPT; at--) {
            if (Character.isLetterOrDigit(number.charAt(at))) {
                kept.append(Character.toUpperCase(number.charAt(at)));
            }
        }
        return "•••" + kept.reverse();
    }
}
