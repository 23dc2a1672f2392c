package datapunk.lake.store.removal;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.ChatContext;
import datapunk.lake.bus.store.removal.MarkApi;
import datapunk.lake.bus.store.removal.MarkApi.Candidate;
import datapunk.lake.bus.store.removal.MarkApi.Candidates;
import datapunk.lake.bus.store.removal.MarkApi.ContentRead;
import datapunk.lake.bus.store.removal.MarkApi.Identity;
import datapunk.lake.bus.store.removal.MarkApi.Period;
import datapunk.lake.model.Item;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.DeletedTime;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.removal.expansion.Part;
import datapunk.lake.store.removal.period.DeletedTimes;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** Answers the queries of {@link MarkApi}. */
record MarkCandidates(Connection connection, int shard) {
    private Statements statements() {
        return new Statements(connection, MarkCandidates.class);
    }

    MarkApi.Summary summarise() throws SQLException {
        return new MarkApi.Summary(
                statements().returnsRow("any_removal", shard),
                statements().returnsRow("any_attachments", shard),
                Set.copyOf(statements().queryList("marked_documents", UUID.class, shard)));
    }

    Candidates find(ContentRead read) throws SQLException {
        int[] chats = read.chatFeed().stream()
                .flatMap(feed -> ConversationMarks.KINDS.stream().map(kind -> Stream.of(feed, kind)))
                .mapToInt(stream -> (int) stream.id())
                .toArray();
        List<Candidate> marks = new ArrayList<>();
        List<ChatContext> all = null;
        try (var statement = statements()
                        .prepare("candidates", shard, read.content(), read.format(), encodeOptions(read), chats);
                var rows = statement.executeQuery()) {
            while (rows.next()) {
                String context = rows.getString(8);
                List<ChatContext> contexts = context == null ? List.of() : List.of(parseContext(context));
                if (rows.getBoolean(7) && context == null) {
                    // Up to schema 57, a mark did not name its conversation. The ID of its item will tell which it was.
                    all = all == null ? listContexts(chats[0]) : all;
                    contexts = all;
                }
                if (!rows.getBoolean(7) || !contexts.isEmpty()) {
                    marks.add(new Candidate(
                            readEntry(rows),
                            readIdentity(rows),
                            rows.getBoolean(4),
                            parseOptions(rows.getString(5)),
                            rows.getInt(6),
                            contexts));
                }
            }
        }
        return new Candidates(marks, marks.isEmpty() ? Map.of() : findEntries(marks), findPeriods(read));
    }

    private List<ChatContext> listContexts(int stream) throws SQLException {
        return statements().queryList("all_contexts", String.class, shard, stream).stream()
                .map(MarkCandidates::parseContext)
                .toList();
    }

    private static ChatContext parseContext(String json) {
        return ChatContext.parse(new JsonObject(json));
    }

    private Map<Identity, Set<ItemId>> findEntries(List<Candidate> marks) throws SQLException {
        String[] ids =
                marks.stream().map(mark -> mark.entry().text()).distinct().toArray(String[]::new);
        Map<Identity, Set<ItemId>> entries = new HashMap<>();
        statements()
                .query("entry_marks", shard, ids)
                .forEach(row -> entries.computeIfAbsent(readIdentity(row), _ -> new HashSet<>())
                        .add(readEntry(row)));
        return entries;
    }

    private List<Period> findPeriods(ContentRead read) throws SQLException {
        return statements()
                .query(
                        "candidate_periods",
                        shard,
                        read.content(),
                        read.format(),
                        encodeOptions(read),
                        read.chatFeed().isPresent())
                .list(row ->
                        new Period(row.getLong(1), row.getLong(2), parseOptions(row.getString(3)), row.getBoolean(4)));
    }

    /** An item of another file counts only if the lake has it without its location. */
    MarkApi.Taken check(Period period, List<Item> items) throws SQLException {
        List<DeletedTime> times = DeletedTimes.read(connection, shard).times().stream()
                .filter(time -> time.start() == period.start() && time.end() == period.end())
                .toList();
        List<Integer> taken = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            Item item = items.get(i);
            if (times.stream().anyMatch(time -> DeletedTimes.takesLocation(time, item))
                    && (period.isSameContent() || isRedacted(item))) {
                taken.add(i);
            }
        }
        return new MarkApi.Taken(taken);
    }

    private boolean isRedacted(Item item) throws SQLException {
        Part part = Part.of(item);
        return statements().returnsRow("is_redacted", shard, part.stream().id(), item.parent(), part.id());
    }

    private static ItemId readEntry(ResultSet row) throws SQLException {
        return ItemId.parse(row.getString(1)).orElseThrow();
    }

    private static Identity readIdentity(ResultSet row) throws SQLException {
        return new Identity(row.getObject(2, UUID.class), row.getLong(3));
    }

    static String encodeOptions(ContentRead read) {
        return new JsonObject(new HashMap<>(read.options())).encode();
    }

    private static Map<String, String> parseOptions(String json) {
        return new JsonObject(json)
                .stream().collect(Collectors.toMap(Map.Entry::getKey, one -> String.valueOf(one.getValue())));
    }
}
