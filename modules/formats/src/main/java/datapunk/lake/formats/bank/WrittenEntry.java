package datapunk.lake.formats.bank;

import datapunk.lake.formats.ColumnRole;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** An entry of a table or QIF file, whose dates and amounts are still text. */
final class WrittenEntry {
    final long position;
    final String fragment;
    final ColumnMapping mapping;
    final Map<ColumnRole, String> values = new EnumMap<>(ColumnRole.class);
    final Map<String, String> others = new LinkedHashMap<>();

    /** What the file says about all its entries. */
    String currency = "";

    String account = "";
    boolean isCardAccount;

    WrittenEntry(long position, String fragment, ColumnMapping mapping) {
        this.position = position;
        this.fragment = fragment;
        this.mapping = mapping;
    }

    String get(ColumnRole role) {
        return values.getOrDefault(role, "");
    }

    /** Returns the cell of an amount. Some banks put a dash into the side that is empty. */
    String getAmount(ColumnRole role) {
        String amount = get(role);
        return amount.equals("-") || amount.equals("–") ? "" : amount;
    }

    /** Adds a line to the text, unless it is blank. */
    void addText(String line) {
        if (!line.isBlank()) {
            values.merge(ColumnRole.TEXT, line.strip(), (first, second) -> first + "\n" + second);
        }
    }

    /** Returns the role of the date that stands for the booking day. A pending entry may have only that of payment. */
    ColumnRole findDateRole() {
        boolean isBooked = AccountNumbers.countDigits(get(ColumnRole.BOOKED)) > 0
                || get(ColumnRole.PAID).isEmpty();
        return isBooked ? ColumnRole.BOOKED : ColumnRole.PAID;
    }

    boolean isPending() {
        return EntryStatus.of(get(ColumnRole.STATUS)) == EntryStatus.PENDING
                || EntryStatus.of(get(ColumnRole.BOOKED)) == EntryStatus.PENDING;
    }
}
