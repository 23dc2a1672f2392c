package datapunk.lake.store.removal.expansion;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.Spared;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.ItemDays;
import datapunk.lake.store.removal.expansion.FileUses.UsedFile;
import datapunk.lake.store.removal.expansion.FileUses.User;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Everything that goes with some entries: their items, and the versions, copies, attachments and derived records of
 * these. Previews, hiding, deleting and exporting all start here, so they cannot differ. The number of statements does not
 * grow with the entries.
 *
 * <p>For example, a note goes with its older versions and its attached email, and that email with its booking. A picture
 * that another note uses too stays.
 */
public final class Expansion {
    private static final Set<ObservationKind> NOTES = Set.of(ObservationKind.NOTE, ObservationKind.POST);

    /** Why an item goes. */
    public enum Role {
        OWN,
        VERSION,
        /** A document with the same bytes. */
        COPY,
        /** A booking or an order that was read from an email. */
        DERIVED,
        ATTACHMENT,
        /** An attachment that a hidden item uses too. It is hidden with that item, and never deleted. */
        ATTACHMENT_OF_HIDDEN;

        /** Whether the item is a file of another. */
        public boolean isAttachment() {
            return this == ATTACHMENT || this == ATTACHMENT_OF_HIDDEN;
        }
    }

    /** The entry with which an item goes, and why. */
    public record Claim(ItemId entry, Role role) {}

    /**
     * How far an action reaches.
     *
     * @param isAlsoGoing whether an item outside these entries goes too, so that its attachments need not stay for it
     */
    public record Reach(Spared spared, boolean attachments, boolean copies, Predicate<ItemId> isAlsoGoing) {
        /** Everything but what is spared. */
        public static Reach of(Spared spared, boolean attachments) {
            return new Reach(spared, attachments, true, _ -> false);
        }
    }

    /** An attachment that stays, because it was not asked for or else because it is used or came from elsewhere. */
    public record KeptFile(Part file, ItemId entry, boolean isShared) {}

    private final Statements statements;
    private final int shard;
    private final Reach reach;
    private final Map<Part, Claim> claims = new LinkedHashMap<>();
    private final Map<ItemId, Part> roots = new HashMap<>();
    private final List<KeptFile> keptFiles = new ArrayList<>();

    private Expansion(Connection connection, int shard, Reach reach) {
        this.statements = new Statements(connection, Expansion.class);
        this.shard = shard;
        this.reach = reach;
    }

    /**
     * Expands entries, each given with the IDs of its items. Those of a hidden entry may be left out. A conversation must
     * be marked already, and only its files are listed.
     */
    public static Expansion of(Connection connection, int shard, Map<ItemId, List<ItemId>> entries, Reach reach)
            throws SQLException {
        var expansion = new Expansion(connection, shard, reach);
        expansion.addOwn(entries);
        expansion.addVersions();
        if (reach.copies()) {
            expansion.addCopies();
        }
        expansion.addAttachments(entries.keySet());
        expansion.add("email_parts", expansion.listParts(ObservationKind.MESSAGE::equals), Role.DERIVED);
        return expansion;
    }

    /** The items that go. */
    public Map<Part, Claim> getClaims() {
        return Collections.unmodifiableMap(claims);
    }

    /** The attachments that stay. */
    public List<KeptFile> getKeptFiles() {
        return Collections.unmodifiableList(keptFiles);
    }

    /** The item that an entry is named after, or else any of its own; empty if the lake has none. */
    public Optional<Part> findRoot(ItemId entry) {
        return Optional.ofNullable(roots.get(entry));
    }

    /** Reads the state of each item that goes. */
    public Map<Part, ItemState> readStates() throws SQLException {
        return ItemState.read(statements, shard, List.copyOf(claims.keySet()));
    }

    /**
     * Lists what the user knows as items of their own among those that go: not the entries themselves, the files of one
     * photo, or outdated versions.
     */
    public List<Part> listCompanions(Map<Part, ItemState> states) {
        Set<ItemId> listed = new HashSet<>();
        roots.values().forEach(root -> listed.add(root.storedId()));
        return claims.keySet().stream()
                .filter(part -> {
                    Role role = Objects.requireNonNull(claims.get(part)).role();
                    ItemState state = Objects.requireNonNull(states.get(part));
                    return state.isCurrent()
                            && (role.isAttachment() || part.stream().kind() != ObservationKind.MEDIA)
                            && !(role == Role.ATTACHMENT_OF_HIDDEN && state.isHidden())
                            && listed.add(part.storedId());
                })
                .toList();
    }

    private void addOwn(Map<ItemId, List<ItemId>> entries) throws SQLException {
        List<ItemId> owners = new ArrayList<>();
        List<ItemId> items = new ArrayList<>();
        entries.forEach((entry, ids) -> ids.forEach(id -> {
            owners.add(entry);
            items.add(id.hasTime() ? id : new ItemId(Long.MIN_VALUE, id.item()));
        }));
        List<ItemId> asked = List.copyOf(entries.keySet());
        statements
                .query("hidden_parts", asked.stream().map(ItemId::text).toArray(String[]::new), shard, false)
                .forEach(row -> addOwn(Part.read(row), asked.get(row.getInt(8) - 1)));
        statements
                .query(
                        "parts",
                        shard,
                        items.stream().map(ItemId::item).toArray(UUID[]::new),
                        items.stream().mapToLong(ItemId::time).toArray(),
                        items.stream()
                                .mapToInt(item -> ItemDays.day(item.time()))
                                .toArray())
                .forEach(row -> addOwn(Part.read(row), owners.get(row.getInt(8) - 1)));
    }

    private void addOwn(Part part, ItemId entry) {
        boolean isRoot = part.id().equals(entry.item());
        if (isRoot || !isSpared(part)) {
            claims.putIfAbsent(part, new Claim(entry, Role.OWN));
            roots.merge(entry, part, (first, _) -> isRoot && !first.id().equals(entry.item()) ? part : first);
        }
    }

    /** An item may have been replaced since the user chose it. A version may also be replaced by a replaced one. */
    private void addVersions() throws SQLException {
        List<Part> found = listParts(_ -> true);
        while (!found.isEmpty()) {
            found = add("successor_parts", found, Role.VERSION);
        }
        add("pending_parts", listParts(ObservationKind.PAYMENT::equals), Role.VERSION);
        found = listParts(_ -> true);
        while (!found.isEmpty()) {
            found = add("replaced_parts", found, Role.VERSION);
        }
    }

    /** Copies are listed as one, so the first entry with a document takes them all. */
    private void addCopies() throws SQLException {
        List<Part> documents = listParts(ObservationKind.DOCUMENT::equals);
        read("document_copies", documents).forEach((copy, entry) -> {
            Claim own = claims.get(copy);
            if (own == null ? !isSpared(copy) : !own.entry().equals(entry)) {
                claims.put(copy, new Claim(entry, Role.COPY));
            }
        });
    }

    private void addAttachments(Set<ItemId> entries) throws SQLException {
        Map<UUID, ItemId> conversations = new HashMap<>();
        String[] undated =
                entries.stream().filter(id -> !id.hasTime()).map(ItemId::text).toArray(String[]::new);
        statements
                .query("conversations", shard, undated)
                .forEach(row -> conversations.put(
                        row.getObject(1, UUID.class),
                        ItemId.parse(row.getString(2)).orElseThrow()));
        var uses = new FileUses(statements.connection(), shard);
        Map<UUID, Optional<UUID>> chatFiles =
                uses.listChatFiles(listParts(ObservationKind::isInConversation), conversations.keySet());
        List<UsedFile> files = new ArrayList<>(uses.ofChatFiles(chatFiles.keySet()));
        files.addAll(uses.ofNotes(listParts(NOTES::contains), List.of()));
        Map<ItemId, ItemId> going = new HashMap<>();
        claims.forEach((part, claim) -> going.put(part.storedId(), claim.entry()));
        Function<User, Optional<ItemId>> findEntry = user -> Optional.ofNullable(going.get(user.id()))
                .or(() -> user.conversation().map(conversations::get));
        for (UsedFile file : files) {
            Optional<ItemId> entry = file.users().stream()
                    .flatMap(user -> findEntry.apply(user).stream())
                    .findFirst()
                    .or(() -> chatFiles
                            .getOrDefault(file.part().id(), Optional.empty())
                            .map(conversations::get));
            if (entry.isPresent() && !going.containsKey(file.part().storedId())) {
                addAttachment(
                        file,
                        entry.get(),
                        file.users().stream()
                                .filter(user -> findEntry.apply(user).isEmpty()
                                        && !reach.isAlsoGoing().test(user.publicId()))
                                .toList());
            }
        }
    }

    private void addAttachment(UsedFile file, ItemId entry, List<User> others) {
        if (!file.isExclusive() || others.stream().anyMatch(User::isShown)) {
            keptFiles.add(new KeptFile(file.part(), entry, true));
        } else if (!reach.attachments() || isSpared(file.part())) {
            keptFiles.add(new KeptFile(file.part(), entry, !others.isEmpty()));
        } else if (others.isEmpty()) {
            claims.put(file.part(), new Claim(entry, Role.ATTACHMENT));
        } else {
            claims.put(file.part(), new Claim(others.getFirst().hiddenWith().orElseThrow(), Role.ATTACHMENT_OF_HIDDEN));
        }
    }

    /** Adds what a query finds for some items, and returns what is new. */
    private List<Part> add(String query, List<Part> parts, Role role) throws SQLException {
        List<Part> added = new ArrayList<>();
        read(query, parts).forEach((part, entry) -> {
            if (!isSpared(part) && claims.putIfAbsent(part, new Claim(entry, role)) == null) {
                added.add(part);
            }
        });
        return added;
    }

    /** Runs a query whose last column is a position in {@code parts}, counted from one, and returns that one's entry. */
    private Map<Part, ItemId> read(String query, List<Part> parts) throws SQLException {
        Map<Part, ItemId> found = new LinkedHashMap<>();
        if (!parts.isEmpty()) {
            statements
                    .query(query, shard, Part.listStreams(parts), Part.listIds(parts), Part.listTimes(parts))
                    .forEach(row -> found.putIfAbsent(
                            Part.read(row),
                            Objects.requireNonNull(claims.get(parts.get(row.getInt(8) - 1)))
                                    .entry()));
        }
        return found;
    }

    private List<Part> listParts(Predicate<ObservationKind> isWanted) {
        return claims.entrySet().stream()
                .filter(claim -> claim.getValue().role() != Role.ATTACHMENT_OF_HIDDEN)
                .map(Map.Entry::getKey)
                .filter(part -> isWanted.test(part.stream().kind()))
                .toList();
    }

    private boolean isSpared(Part part) {
        return reach.spared().contains(part.stream().kind(), part.publicId());
    }

    /** Lists the hidden items of some entries, with their attachments. */
    public static List<Part> listHidden(Connection connection, int shard, String[] entries) throws SQLException {
        return Part.read(new Statements(connection, Expansion.class), "hidden_parts", entries, shard, true);
    }
}
