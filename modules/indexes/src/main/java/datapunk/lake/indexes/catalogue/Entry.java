package datapunk.lake.indexes.catalogue;

import datapunk.lake.bus.indexes.Finding;
import datapunk.lake.bus.indexes.Finding.Code;
import datapunk.lake.bus.indexes.IndexInfo;
import datapunk.lake.bus.indexes.IndexInfo.Figures;
import datapunk.lake.bus.indexes.IndexInfo.Role;
import datapunk.lake.bus.indexes.IndexInfo.Status;
import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.pg.Sql;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A PostgreSQL index that the lake expects, that the database has, or both. */
public record Entry(String name, Optional<Expected> expected, Optional<Installed> installed) {
    /** PostgreSQL's names for the two copies of a concurrent rebuild. */
    private static final Pattern COPY = Pattern.compile("(.+)_cc(new|old)\\d*");

    /** All of them, ordered by table and name. */
    public static List<Entry> all(Session session) throws SQLException {
        Map<String, Installed> installed = new HashMap<>();
        session.list(Sql.of(Entry.class, "installed"), Installed::of, (Object) Expected.tables())
                .forEach(index -> installed.put(index.name(), index));
        return Stream.concat(Expected.all().keySet().stream(), installed.keySet().stream())
                .distinct()
                .map(name -> new Entry(
                        name, Optional.ofNullable(Expected.all().get(name)), Optional.ofNullable(installed.get(name))))
                .sorted(Comparator.comparing(Entry::table).thenComparing(Entry::name))
                .toList();
    }

    /** When PostgreSQL began to count scans. */
    public static Instant statisticsSince(Session session) throws SQLException {
        return session.list(
                        Sql.of(Entry.class, "statistics_since"),
                        row -> row.getObject(1, OffsetDateTime.class).toInstant())
                .getFirst();
    }

    /** The name of its table. */
    public String table() {
        return expected.map(Expected::table)
                .orElseGet(() -> installed.orElseThrow().table());
    }

    /** Why it exists. */
    public Role role() {
        return expected.map(index -> index.kind() == Expected.Kind.OPTIONAL ? Role.OPTIONAL : Role.REQUIRED)
                .orElse(Role.CUSTOM);
    }

    /** Its size. */
    public long bytes() {
        return installed.map(index -> index.usage().bytes()).orElse(0L);
    }

    /** Its status as far as the catalogue shows it. */
    public Status status() {
        if (installed.isEmpty()) {
            return role() == Role.OPTIONAL ? Status.AVAILABLE : Status.MISSING;
        }
        Installed index = installed.get();
        Matcher copy = COPY.matcher(name);
        boolean isCopy =
                copy.matches() && (!index.state().isValid() || Expected.all().containsKey(copy.group(1)));
        if (index.state().isTableBusy() && (isCopy || !index.state().isValid())) {
            return Status.BUILDING;
        }
        if (isCopy) {
            return Status.LEFTOVER;
        }
        if (expected.isPresent() && !expected.get().matches(index)) {
            return Status.CHANGED;
        }
        return index.state().isValid() ? Status.VALID : Status.INVALID;
    }

    /** What the status calls for, if anything. */
    public Optional<Finding> problem() {
        return switch (status()) {
            case MISSING -> found(Code.MISSING, "This required index is missing.", Action.REBUILD);
            case INVALID ->
                found(Code.INVALID, "PostgreSQL has marked it invalid and does not use it.", Action.REBUILD);
            case CHANGED -> found(Code.CHANGED, "Its definition differs from the lake's.", Action.REBUILD);
            case LEFTOVER -> found(Code.LEFTOVER, "An interrupted build left this copy behind.", Action.DROP);
            case VALID, AVAILABLE, BUILDING, INACTIVE, CORRUPT -> Optional.empty();
        };
    }

    private Optional<Finding> found(Code code, String message, Action fix) {
        return Optional.of(new Finding(code, name, message).fixedBy(fix));
    }

    /** Its description. */
    public IndexInfo info() {
        String definition = installed
                .map(Installed::definition)
                .orElseGet(() -> expected.orElseThrow().definition());
        Status status = status();
        String purpose = expected.map(Expected::purpose)
                .orElse(COPY.matcher(name).matches() ? "Temporary copy of an index." : "Not created by the lake.");
        Figures figures = installed
                .map(index -> new Figures(
                        bytes(),
                        OptionalLong.of(index.usage().scans()),
                        index.bloat(index.usage().density()),
                        0))
                .orElse(Figures.NONE);
        return new IndexInfo(name, table(), Installed.method(definition), role(), purpose, definition, status, figures);
    }
}
