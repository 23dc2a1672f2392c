package datapunk.lake.store.removal.expansion;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Finds the files of chat messages, notes and posts, and every item that uses them. */
public record FileUses(Connection connection, int shard) {
    /** A stored file. It is exclusive if it came only as an attachment. */
    public record UsedFile(Part part, boolean isExclusive, List<User> users) {}

    /** A stored item that has a file. {@code name} is the hash or the ID by which it refers to it. */
    public record User(long stream, ItemId id, Optional<UUID> conversation, UUID name, Optional<ItemId> hiddenWith) {
        ItemId publicId() {
            return id.hasTime() ? id : new ItemId(ItemId.NO_TIME, id.item());
        }

        /** Whether it is not hidden. */
        public boolean isShown() {
            return hiddenWith.isEmpty();
        }
    }

    /** Finds the files of some items of any kinds. */
    public List<UsedFile> ofOwners(List<Part> owners, Collection<UUID> conversations) throws SQLException {
        List<Part> messages = owners.stream().filter(Part::isMessage).toList();
        List<UsedFile> files = new ArrayList<>(
                ofChatFiles(listChatFiles(messages, conversations).keySet()));
        files.addAll(ofNotes(filter(owners, ObservationKind.NOTE, ObservationKind.POST), List.of()));
        return files;
    }

    /** Finds those of some items of any kinds that are pictures or documents of others. */
    public List<UsedFile> ofFiles(List<Part> items) throws SQLException {
        List<Part> asked = filter(items, ObservationKind.MEDIA, ObservationKind.DOCUMENT);
        List<UsedFile> files = new ArrayList<>(ofChatFiles(List.of(Part.listIds(asked))));
        files.addAll(ofNotes(List.of(), asked));
        return files;
    }

    /** Finds the chat files with these IDs. */
    public List<UsedFile> ofChatFiles(Collection<UUID> files) throws SQLException {
        return files.isEmpty()
                ? List.of()
                : read(statements().query("chat_file_uses", shard, files.toArray(UUID[]::new)));
    }

    /** Finds the files that only the deleted notes and posts of an import have brought, with the entries of these. */
    public Map<Part, ItemId> ofSkippedNotes(UUID importId) throws SQLException {
        Map<Part, ItemId> files = new LinkedHashMap<>();
        statements()
                .query("note_files_skipped", shard, importId)
                .forEach(row ->
                        files.put(Part.read(row), ItemId.parse(row.getString(8)).orElseThrow()));
        List<Part> found = List.copyOf(files.keySet());
        for (List<UsedFile> used : List.of(ofNotes(List.of(), found), ofChatFiles(List.of(Part.listIds(found))))) {
            used.stream().filter(file -> !file.users().isEmpty()).forEach(file -> files.remove(file.part()));
        }
        return files;
    }

    /** Lists the IDs of chat files. One that belongs to any of the conversations as a whole comes with that. */
    Map<UUID, Optional<UUID>> listChatFiles(List<Part> messages, Collection<UUID> conversations) throws SQLException {
        Map<UUID, Optional<UUID>> files = new HashMap<>();
        if (!messages.isEmpty() || !conversations.isEmpty()) {
            statements()
                    .query(
                            "chat_files_of",
                            shard,
                            Part.listStreams(messages),
                            Part.listIds(messages),
                            Part.listTimes(messages),
                            conversations.toArray(UUID[]::new))
                    .forEach(row -> files.merge(
                            row.getObject(1, UUID.class),
                            Optional.ofNullable(row.getObject(2, UUID.class)),
                            (one, other) -> one.or(() -> other)));
        }
        return files;
    }

    /** Finds the files of some notes and posts, and those of some files that any note or post has. */
    List<UsedFile> ofNotes(List<Part> notes, List<Part> files) throws SQLException {
        return notes.isEmpty() && files.isEmpty()
                ? List.of()
                : read(statements()
                        .query(
                                "note_file_uses",
                                shard,
                                Part.listIds(notes),
                                Part.listStreams(files),
                                Part.listIds(files),
                                Part.listTimes(files)));
    }

    private static List<Part> filter(List<Part> parts, ObservationKind one, ObservationKind other) {
        return parts.stream()
                .filter(part -> part.stream().kind() == one || part.stream().kind() == other)
                .toList();
    }

    private static List<UsedFile> read(Statements.Query query) throws SQLException {
        Map<Part, UsedFile> files = new LinkedHashMap<>();
        query.forEach(row -> {
            boolean isExclusive = row.getBoolean(8);
            UsedFile file =
                    files.computeIfAbsent(Part.read(row), part -> new UsedFile(part, isExclusive, new ArrayList<>()));
            UUID user = row.getObject(11, UUID.class);
            if (user != null) {
                file.users()
                        .add(new User(
                                row.getLong(9),
                                new ItemId(row.getLong(10), user),
                                Optional.ofNullable(row.getObject(12, UUID.class)),
                                row.getObject(13, UUID.class),
                                Optional.ofNullable(row.getString(14)).flatMap(ItemId::parse)));
            }
        });
        return List.copyOf(files.values());
    }

    private Statements statements() {
        return new Statements(connection, FileUses.class);
    }
}
