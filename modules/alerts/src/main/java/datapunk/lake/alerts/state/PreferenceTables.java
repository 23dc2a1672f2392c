package datapunk.lake.alerts.state;

import datapunk.lake.alerts.rule.Rule;
import datapunk.lake.alerts.state.Preferences.Mute;
import datapunk.lake.alerts.state.Preferences.RuleSetting;
import datapunk.lake.pg.Queries;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads and changes the {@link Preferences}. Calls block, and throw a {@link FaultException} without the database. */
public final class PreferenceTables {
    private final Queries reads;
    private final Queries writes;

    /** Uses these connections. */
    public PreferenceTables(Queries.Runner reads, Queries.Runner writes) {
        this.reads = new Queries(reads, PreferenceTables.class);
        this.writes = new Queries(writes, PreferenceTables.class);
    }

    /** All of them. */
    public Preferences read() {
        List<Map.Entry<String, RuleSetting>> rules = reads.list(
                        "rules",
                        row -> Map.entry(
                                row.getString(0),
                                new RuleSetting(row.getBoolean(1), Optional.ofNullable(row.getLong(2)))))
                .await();
        List<Mute> mutes = reads.list(
                        "mutes",
                        row -> new Mute(
                                row.getString(0),
                                row.getString(1),
                                Optional.ofNullable(row.getUUID(2)),
                                Optional.ofNullable(row.getOffsetDateTime(3)).map(OffsetDateTime::toInstant)))
                .await();
        return new Preferences(rules.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)), mutes);
    }

    /**
     * Changes what is given. A threshold that equals the default follows the default from then on.
     *
     * @param replaced the threshold that must be stored, unless the new one is
     * @return false if another one is stored
     */
    public boolean change(Rule rule, Optional<Boolean> enabled, Optional<Long> threshold, Optional<Long> replaced) {
        return write(
                "rule_change",
                rule.code(),
                enabled.orElse(null),
                threshold.orElse(null),
                rule.limits().standard(),
                replaced.orElse(null));
    }

    /** Silences an alert until a time, or dismisses it if there is none. */
    public void mute(Alert alert, Optional<Instant> until) {
        write(
                "mute_set",
                alert.rule().code(),
                alert.subject(),
                until.isEmpty() ? alert.id() : null,
                until.map(time -> time.atOffset(ZoneOffset.UTC)).orElse(null));
    }

    /** Undoes {@link #mute}. */
    public void unmute(Alert alert) {
        write("mute_remove", alert.rule().code(), alert.subject());
    }

    private boolean write(String statement, @Nullable Object... values) {
        return !writes.list(statement, _ -> true, values).await().isEmpty();
    }
}
