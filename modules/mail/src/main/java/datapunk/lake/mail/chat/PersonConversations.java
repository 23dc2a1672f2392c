package datapunk.lake.mail.chat;

import datapunk.lake.bus.store.PersonId;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the conversations that are with a person, or in which the person has written. For one request; calls block.
 *
 * <p>The database only narrows the choice, by a key that all spellings of an address share. For the alias {@code
 * +4917155501} it returns the senders {@code +49 171 55501} and {@code 4917155501}, and {@link PersonId} then accepts
 * only the first.
 */
final class PersonConversations {
    private final Queries queries;
    private final Owner owner;
    private final Set<String> aliases;
    private final Set<UUID> written;
    private final Map<UUID, List<String>> namedSenders;

    /** A name counts only in its own service, and only where a message has no address. */
    PersonConversations(Queries queries, Owner owner, List<PersonId> person) {
        this.queries = queries;
        this.owner = owner;
        aliases = person.stream().map(PersonId::text).collect(Collectors.toSet());
        written =
                queries
                        .list("similar_senders", row -> row, owner.shard(), aliases.toArray(String[]::new))
                        .await()
                        .stream()
                        .filter(row -> isAlias(row.getString(0)))
                        .map(row -> row.getUUID(1))
                        .collect(Collectors.toSet());
        String[] names = person.stream()
                .filter(alias -> alias.type() == PersonId.Type.NAME)
                .map(alias -> alias.text().split(":", 2)[1])
                .distinct()
                .toArray(String[]::new);
        namedSenders = queries.list("named_senders", row -> row, owner.shard(), names).await().stream()
                .collect(Collectors.groupingBy(
                        row -> row.getUUID(1), Collectors.mapping(row -> row.getString(0), Collectors.toList())));
    }

    /** Reads the stored conversations that may be the person's, latest first. */
    List<Heading> readCandidates() {
        UUID[] ids =
                Stream.concat(written.stream(), namedSenders.keySet().stream()).toArray(UUID[]::new);
        return queries.list("candidates", Heading::of, owner.shard(), ids, aliases.toArray(String[]::new))
                .await();
    }

    boolean contains(Heading one) {
        return written.contains(one.id())
                || one.addresses().stream().anyMatch(this::isAlias)
                || Stream.concat(one.listNames().stream(), namedSenders.getOrDefault(one.id(), List.of()).stream())
                        .anyMatch(name -> aliases.contains(one.service() + ":" + name.strip()));
    }

    private boolean isAlias(String address) {
        return PersonId.parseAddress(address)
                .filter(id -> aliases.contains(id.text()))
                .isPresent();
    }
}
