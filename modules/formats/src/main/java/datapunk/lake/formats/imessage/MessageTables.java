package datapunk.lake.formats.imessage;

import datapunk.lake.formats.sqlite.ReadOnlyDatabase;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One state of a database. Its tables are joined in memory, so that damage to one of them or to an index costs no message. */
final class MessageTables {
    static final String MESSAGE = "message";
    private static final String LINK_COLUMNS =
            "guid date date_edited date_retracted associated_message_type associated_message_guid";
    private static final String COLUMNS =
            LINK_COLUMNS + " text attributedBody message_summary_info subject service handle_id is_from_me error"
                    + " cache_roomnames item_type group_action_type group_title other_handle associated_message_emoji"
                    + " thread_originator_guid balloon_bundle_id expressive_send_style_id";
    private static final Set<String> BLOBS = Set.of("attributedBody", "message_summary_info");
    private static final int MAX_COLUMNS = 500;

    private final ReadOnlyDatabase database;
    private final String messageColumns;
    private final String attachmentColumns;
    private final Map<Long, String> handles = new HashMap<>();
    private final Chats conversations = new Chats();
    private final RowIndex chats;
    private final RowIndex formerChats;
    private final RowIndex attachments;
    private final RowIndex guids = new RowIndex();
    private final RowIndex tapbacks = new RowIndex();
    private long latestChange;
    private boolean isWhole = true;

    /** A row of the table of messages with what other rows say about it. */
    record Message(
            Row row, Chats.Chat chat, List<Row> attachments, List<Tapbacks.Reaction> reactions, boolean isDeleted) {}

    MessageTables(ReadOnlyDatabase database) throws SQLException {
        this.database = database;
        messageColumns = select(MESSAGE, COLUMNS);
        attachmentColumns = select("attachment", "filename transfer_name mime_type total_bytes is_sticker");
        scan("handle", "id", (id, row) -> handles.put(id, row.getText("id")));
        RowIndex members = index("chat_handle_join", "chat_id", "handle_id");
        scan(
                "chat",
                "chat_identifier display_name style service_name",
                (id, row) -> conversations.add(
                        id, row, members.find(id).mapToObj(this::getHandle).toList()));
        conversations.joinGroups();
        chats = index("chat_message_join", "message_id", "chat_id");
        formerChats = index("chat_recoverable_message_join", "message_id", "chat_id");
        attachments = index("message_attachment_join", "message_id", "attachment_id");
        scan(MESSAGE, LINK_COLUMNS, this::addLinks);
    }

    /** Whether there is a table of messages as iOS 6 introduced it. */
    boolean hasMessages() {
        return messageColumns.contains("is_from_me");
    }

    /** Whether no damage was found so far. */
    boolean isWhole() {
        return isWhole;
    }

    long getLatestChange() {
        return latestChange;
    }

    String getAddress(long handle) {
        return Chats.toAddress(getHandle(handle));
    }

    /** The sender's address, or empty for the user. */
    String getSender(Row row) {
        return row.getNumber("is_from_me") == 0 ? getAddress(row.getNumber("handle_id")) : "";
    }

    void scanMessages(BiConsumer<Long, Message> messages, LongConsumer unreadable) {
        if (!database.scan(
                MESSAGE, messageColumns, "", (id, row) -> messages.accept(id, join(id, new Row(row))), unreadable)) {
            isWhole = false;
        }
    }

    boolean contains(long id, Message message) {
        return hasMessages() && join(id, readRow(id)).equals(message);
    }

    boolean containsGuid(String guid) {
        return guids.find(guid.hashCode())
                .anyMatch(id -> readRow(id).getText("guid").equals(guid));
    }

    private Row readRow(long id) {
        return new Row(database.row(MESSAGE, messageColumns, "", id));
    }

    private Message join(long id, Row row) {
        String guid = row.getText("guid");
        Stream<Row> reactions = tapbacks.find(guid.hashCode())
                .mapToObj(this::readRow)
                .filter(other ->
                        Tapbacks.isTapback(other) && Tapbacks.getTarget(other).equals(guid));
        List<Row> files = attachments.find(id).mapToObj(this::readAttachment).toList();
        OptionalLong former = formerChats.find(id).findFirst();
        Chats.Chat chat = conversations
                .find(chats.find(id).findFirst().orElse(former.orElse(0)))
                .orElseGet(() ->
                        conversations.infer(row.getText("cache_roomnames"), getHandle(row.getNumber("handle_id"))));
        return new Message(row, chat, files, Tapbacks.replay(reactions, this::getSender), former.isPresent());
    }

    private Row readAttachment(long id) {
        var row = new Row(database.row("attachment", attachmentColumns, "", id));
        isWhole &= !row.values().isEmpty();
        return row;
    }

    private void addLinks(long id, Row row) {
        latestChange = Math.max(latestChange, Math.max(row.getMillis("date"), row.getEditTime()));
        if (Tapbacks.isTapback(row)) {
            tapbacks.add(Tapbacks.getTarget(row).hashCode(), id);
        } else {
            guids.add(row.getText("guid").hashCode(), id);
        }
    }

    private String getHandle(long id) {
        return handles.getOrDefault(id, "");
    }

    private RowIndex index(String table, String key, String value) throws SQLException {
        var index = new RowIndex();
        scan(table, key + " " + value, (_, row) -> index.add(row.getNumber(key), row.getNumber(value)));
        return index;
    }

    private void scan(String table, String wanted, BiConsumer<Long, Row> rows) throws SQLException {
        String columns = select(table, wanted);
        if (!columns.isEmpty()
                && !database.scan(
                        table, columns, "", (id, row) -> rows.accept(id, new Row(row)), _ -> isWhole = false)) {
            isWhole = false;
        }
    }

    /** Selects those of the wanted columns that this release of Messages has. */
    private String select(String table, String wanted) throws SQLException {
        return Arrays.stream(wanted.split(" "))
                .filter(database.columns(table, MAX_COLUMNS)::contains)
                .map(name -> BLOBS.contains(name) ? "hex(" + name + ") as " + name : name)
                .collect(Collectors.joining(", "));
    }
}
