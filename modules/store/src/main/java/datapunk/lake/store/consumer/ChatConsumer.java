package datapunk.lake.store.consumer;

import datapunk.lake.bus.store.Change;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.Stream;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Gatherers;

/** Keeps the list of conversations, their participants and their monthly counts. */
public final class ChatConsumer extends DayConsumer {
    private static final int VERSION = 1;
    private static final int DAYS_AT_ONCE = 5_000;
    private static final int CONVERSATIONS_AT_ONCE = 10_000;

    /** Follows messages and calls. */
    public ChatConsumer() {
        super("chats", VERSION, List.of(ObservationKind.CHAT, ObservationKind.CALL), DAYS_AT_ONCE);
    }

    /** Each conversation of an export changes the same months again. */
    @Override
    public boolean waitsForTheEnd() {
        return true;
    }

    @Override
    protected void derive(Connection connection, int shard, Map<Stream, List<Integer>> days) throws SQLException {
        var statements = new Statements(connection, ChatConsumer.class);
        statements.update("chat_plans");
        Set<UUID> changed = new TreeSet<>();
        for (var stream : days.entrySet()) {
            for (String step : List.of("chat_months_remove", "chat_months_add")) {
                statements
                        .query(step, shard, stream.getKey().id(), listMonths(stream.getValue()))
                        .forEach(row -> changed.add(row.getObject(1, UUID.class)));
            }
        }
        for (List<UUID> some : changed.stream()
                .gather(Gatherers.windowFixed(CONVERSATIONS_AT_ONCE))
                .toList()) {
            for (String step : List.of("chat_conversations", "chat_participants")) {
                statements.update(step, shard, connection.createArrayOf("uuid", some.toArray()));
            }
        }
        statements.update("chat_totals", shard);
    }

    /** Lists the first days of the months that have these days. */
    private static Integer[] listMonths(List<Integer> days) {
        return days.stream()
                .filter(day -> day != Change.TIMELESS)
                .map(day -> day + 1 - LocalDate.ofEpochDay(day).getDayOfMonth())
                .distinct()
                .toArray(Integer[]::new);
    }
}
