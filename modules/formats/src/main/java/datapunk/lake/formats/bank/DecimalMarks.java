package datapunk.lake.formats.bank;

import java.util.Optional;

/** Counts the amounts of a file that fit only one decimal mark. */
final class DecimalMarks {
    private long points;
    private long commas;
    private boolean hasMinus;
    private Optional<Character> ambiguous = Optional.empty();

    void add(WrittenAmount amount) {
        hasMinus |= amount.sign().isNegative();
        boolean fitsPoint = amount.fits('.');
        if (fitsPoint != amount.fits(',')) {
            points += fitsPoint ? 1 : 0;
            commas += fitsPoint ? 0 : 1;
        } else {
            ambiguous = ambiguous.or(amount::findAmbiguousMark);
        }
    }

    boolean hasMinus() {
        return hasMinus;
    }

    /** Returns the mark that most of them have. */
    Optional<Character> findCertain() {
        return points + commas == 0 ? Optional.empty() : Optional.of(points >= commas ? '.' : ',');
    }

    /** Returns the mark of an amount such as {@code 1,234}, if there is one. */
    Optional<Character> findAmbiguous() {
        return ambiguous;
    }
}
