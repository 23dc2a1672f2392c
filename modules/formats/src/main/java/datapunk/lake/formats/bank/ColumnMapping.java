package datapunk.lake.formats.bank;

import datapunk.lake.formats.ColumnRole;
import datapunk.lake.formats.StatementOptions;
import datapunk.lake.formats.StatementOptions.Column;
import datapunk.lake.model.hash.Sha256;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * The roles of the columns of one table.
 *
 * @param header its headers, which are empty if it has none
 * @param roles the columns of each role, counted from 0. Only the text can have several
 */
record ColumnMapping(List<String> header, Map<ColumnRole, List<Integer>> roles) {
    private static final int LAYOUT_LENGTH = 8;
    private static final int MAX_NAME = 60;
    private static final Set<ColumnRole> MAIN =
            EnumSet.of(ColumnRole.BOOKED, ColumnRole.AMOUNT, ColumnRole.DEBIT, ColumnRole.CREDIT);

    /** Behind the counterparty, these headers mean its account instead of the user's. */
    private static final Set<String> ANYBODYS_ACCOUNT =
            Set.of("account", "konto", "accountnumber", "accountno", "accountnr", "kontonummer", "kontonr", "iban");

    /** Finds the roles by the headers. Each column gets the first role that fits it. */
    static ColumnMapping ofNames(List<String> header, ColumnNames names) {
        var mapping = new ColumnMapping(header, new EnumMap<>(ColumnRole.class));
        mapping.addByNames(names, EnumSet.allOf(ColumnRole.class));
        if (mapping.has(ColumnRole.DEBIT) && mapping.has(ColumnRole.CREDIT)) {
            mapping.roles.remove(ColumnRole.AMOUNT); // Beside the two sides, it may lack its sign.
        } else if (mapping.has(ColumnRole.AMOUNT)) {
            mapping.roles.keySet().removeAll(Set.of(ColumnRole.DEBIT, ColumnRole.CREDIT));
        }
        return mapping;
    }

    /** Applies the user's columns, if the header has them all. The lesser roles that they leave out are found by name. */
    static Optional<ColumnMapping> ofColumns(List<String> header, List<Column> columns) {
        var mapping = new ColumnMapping(header, new EnumMap<>(ColumnRole.class));
        Set<ColumnRole> open = EnumSet.complementOf(EnumSet.copyOf(MAIN));
        for (Column column : columns) {
            open.remove(column.role());
            if (!column.name().isEmpty()) {
                int index = findColumn(header, column.name());
                if (index < 0) {
                    return Optional.empty();
                }
                mapping.roles
                        .computeIfAbsent(column.role(), _ -> new ArrayList<>())
                        .add(index);
            }
        }
        mapping.addByNames(ColumnNames.BANK, open);
        return Optional.of(mapping);
    }

    private static int findColumn(List<String> header, String name) {
        if (name.matches("#[1-9]\\d{0,3}")) {
            int index = Integer.parseInt(name.substring(1)) - 1;
            return index < header.size() ? index : -1;
        }
        String simple = ColumnNames.simplify(name);
        return header.contains(name) || simple.isEmpty()
                ? header.indexOf(name)
                : header.stream().map(ColumnNames::simplify).toList().indexOf(simple);
    }

    private void addByNames(ColumnNames names, Set<ColumnRole> wanted) {
        List<String> keys = header.stream().map(ColumnNames::toKey).toList();
        for (ColumnRole role : wanted) {
            List<Integer> found = names.find(role.code(), keys).stream()
                    .filter(column -> !isUsed(column))
                    .filter(column -> role != ColumnRole.ACCOUNT || !isCounterpartysAccount(keys.get(column), column))
                    .toList();
            if (role == ColumnRole.TEXT && found.isEmpty()) {
                found = names.find("text?", keys).stream()
                        .filter(column -> !isUsed(column))
                        .limit(1)
                        .toList();
            }
            if (!found.isEmpty()) {
                roles.put(
                        role, role == ColumnRole.TEXT ? found.stream().sorted().toList() : found.subList(0, 1));
            }
        }
        if (wanted.contains(ColumnRole.SIGN)) {
            addUnnamedSign();
        }
    }

    /** Some banks write the letter for debit or credit behind the amount, in a column without a header. */
    private void addUnnamedSign() {
        int next = getColumn(ColumnRole.AMOUNT) + 1;
        boolean isUnnamed = next < header.size() && header.get(next).isEmpty();
        if (isUnnamed && !getHeader(ColumnRole.AMOUNT).isEmpty() && !isUsed(next)) {
            roles.putIfAbsent(ColumnRole.SIGN, List.of(next));
        }
    }

    private boolean isCounterpartysAccount(String key, int column) {
        return ANYBODYS_ACCOUNT.contains(key)
                && has(ColumnRole.COUNTERPARTY)
                && getColumn(ColumnRole.COUNTERPARTY) < column;
    }

    /** Whether the header of the account leaves open that it is the counterparty's. */
    boolean hasDoubtfulAccount() {
        return ANYBODYS_ACCOUNT.contains(ColumnNames.simplify(describe(ColumnRole.ACCOUNT)));
    }

    boolean isUsed(int column) {
        return roles.values().stream().anyMatch(columns -> columns.contains(column));
    }

    boolean has(ColumnRole role) {
        return roles.containsKey(role);
    }

    /** Returns the first column of a role, or -1. */
    int getColumn(ColumnRole role) {
        return roles.getOrDefault(role, List.of(-1)).getFirst();
    }

    /** Returns the header of a role, or an empty text. */
    String getHeader(ColumnRole role) {
        return has(role) ? header.get(getColumn(role)) : "";
    }

    /** Returns the header of a role for the user. */
    String describe(ColumnRole role) {
        return has(role) ? nameColumn(getColumn(role)) : "";
    }

    boolean hasAmount() {
        return has(ColumnRole.AMOUNT) || has(ColumnRole.DEBIT) || has(ColumnRole.CREDIT);
    }

    boolean hasDateAndAmount() {
        return has(ColumnRole.BOOKED) && hasAmount();
    }

    boolean hasText() {
        return has(ColumnRole.TEXT) || has(ColumnRole.COUNTERPARTY);
    }

    boolean endsWithText() {
        return roles.getOrDefault(ColumnRole.TEXT, List.of()).contains(header.size() - 1);
    }

    int findLastUsedColumn() {
        int last = 0;
        for (List<Integer> columns : roles.values()) {
            last = Math.max(last, Collections.max(columns));
        }
        return last;
    }

    /**
     * Whether only a bank would write these columns. A list of expenses also has a date, a text and an amount.
     *
     * @param hasAccountAbove whether the titles name an account or its balance
     */
    boolean isCertain(BooleanSupplier hasAccountAbove) {
        if (!has(ColumnRole.BOOKED) || !hasText()) {
            return false;
        }
        if (!has(ColumnRole.AMOUNT)) {
            return has(ColumnRole.DEBIT) && has(ColumnRole.CREDIT);
        }
        return has(ColumnRole.BALANCE)
                || has(ColumnRole.ACCOUNT)
                || hasAnybodysAccount()
                || hasAccountAbove.getAsBoolean();
    }

    private boolean hasAnybodysAccount() {
        return header.stream()
                .map(ColumnNames::simplify)
                .anyMatch(name -> name.contains("iban") || ANYBODYS_ACCOUNT.contains(name));
    }

    /** Returns the roles as the option {@code columns} has them. */
    List<Column> toColumns() {
        return roles.entrySet().stream()
                .flatMap(role -> role.getValue().stream().map(column -> new Column(role.getKey(), nameColumn(column))))
                .toList();
    }

    /** Returns a header, or the number of its column if the user's option cannot name it. */
    String nameColumn(int column) {
        String name = header.get(column);
        boolean isUnique = !name.isEmpty() && header.indexOf(name) == column && !name.startsWith("#");
        boolean fitsOption =
                name.length() <= MAX_NAME && name.chars().noneMatch(c -> c == ';' || Character.isISOControl(c));
        boolean mayBeAccount = !AccountNumbers.maskStrictly(name).equals(name);
        return isUnique && fitsOption && !mayBeAccount ? name : "#" + (column + 1);
    }

    /** Returns a hash of the layout and the roles. */
    String computeMeaning() {
        return new Sha256()
                .add(computeLayout() + StatementOptions.format(toColumns()))
                .id()
                .toString()
                .substring(0, LAYOUT_LENGTH);
    }

    /** Returns a hash of the headers, which is the same for all exports of one kind, whatever their order. */
    String computeLayout() {
        String names = header.stream()
                .map(ColumnNames::simplify)
                .filter(name -> !name.isEmpty())
                .sorted()
                .collect(Collectors.joining(" "));
        return new Sha256()
                .add(names.isEmpty() ? "#" + header.size() : names)
                .id()
                .toString()
                .substring(0, LAYOUT_LENGTH);
    }

    boolean hasHeader() {
        return header.stream().anyMatch(name -> !name.isEmpty());
    }
}
