package datapunk.lake.formats.bank;

import datapunk.lake.formats.ColumnRole;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** The columns of a table whose cells become attributes, and how each of them is masked. */
final class KeptColumns {
    /** The roles whose cells are also kept as they are, because no field has all that they say. */
    private static final Set<ColumnRole> KEPT_ROLES = EnumSet.of(
            ColumnRole.SIGN,
            ColumnRole.TYPE,
            ColumnRole.STATUS,
            ColumnRole.ID,
            ColumnRole.BALANCE,
            ColumnRole.FEE,
            ColumnRole.PAYER,
            ColumnRole.ORIGINAL_AMOUNT);

    private static final Pattern ACCOUNT_NAME =
            Pattern.compile("iban|konto|account|card|karte|compte|cuenta|conto|rekening|^number$");
    private static final Pattern REFERENCE_NAME =
            Pattern.compile("id$|ref|dat|valuta|wert|check|cheque|saldo|balance|kontostand|amount|betrag");
    private static final Pattern LONG_NUMBER = Pattern.compile("[A-Z]{0,2}[\\d -]{7,}(\\.\\d+[A-Z])?");

    private final List<KeptColumn> columns = new ArrayList<>();

    private record KeptColumn(int index, String name, UnaryOperator<String> mask) {}

    KeptColumns(ColumnMapping mapping) {
        for (int column = 0; column < mapping.header().size(); column++) {
            if (!mapping.isUsed(column) || hasKeptRole(mapping, column)) {
                columns.add(new KeptColumn(column, mapping.nameColumn(column), chooseMask(mapping, column)));
            }
        }
    }

    private static boolean hasKeptRole(ColumnMapping mapping, int column) {
        return KEPT_ROLES.stream().anyMatch(role -> mapping.getColumn(role) == column);
    }

    private static UnaryOperator<String> chooseMask(ColumnMapping mapping, int column) {
        String name = ColumnNames.simplify(mapping.header().get(column));
        boolean isReference =
                mapping.isUsed(column) || REFERENCE_NAME.matcher(name).find();
        if (isReference && !name.contains("accountid") && !name.contains("cardid")) {
            return UnaryOperator.identity();
        }
        return ACCOUNT_NAME.matcher(name).find() ? AccountNumbers::maskField : KeptColumns::maskIfNumber;
    }

    /** A column with an unknown header may hold accounts. */
    private static String maskIfNumber(String cell) {
        return LONG_NUMBER.matcher(cell).matches() && !WrittenDate.isDate(cell) ? AccountNumbers.maskField(cell) : cell;
    }

    /** Adds the cells of a row to its entry. */
    void copy(List<String> cells, WrittenEntry entry) {
        for (KeptColumn column : columns) {
            String cell = column.index() < cells.size() ? cells.get(column.index()) : "";
            if (!cell.isEmpty()) {
                entry.others.put(column.name(), column.mask().apply(cell));
            }
        }
    }
}
