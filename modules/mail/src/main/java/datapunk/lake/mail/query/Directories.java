package datapunk.lake.mail.query;

import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps each account's directory in memory until its contacts change or the heap runs short. Thread-safe. */
public final class Directories {
    private record Versioned(String version, Directory directory) {}

    private final Queries queries;
    private final Map<Owner, SoftReference<Versioned>> kept = new ConcurrentHashMap<>();

    /** Reads from this pool. */
    public Directories(Pool pool) {
        this.queries = Queries.withinBudget(pool, Directories.class);
    }

    /** Drops an account's directory, so that deleted contacts leave the memory too. */
    public void forget(Owner owner) {
        kept.remove(owner);
    }

    /** The current directory. Blocks. The version comes from the database, because other processes change contacts too. */
    Directory read(Owner owner) {
        String version = queries.list("contacts_version", row -> row.getString(0), owner.shard())
                .await()
                .getFirst();
        return find(owner, version).orElseGet(() -> build(owner, version));
    }

    private Optional<Directory> find(Owner owner, String version) {
        return Optional.ofNullable(kept.get(owner))
                .map(SoftReference::get)
                .filter(known -> known.version().equals(version))
                .map(Versioned::directory);
    }

    /** Builds one directory at a time, which limits the memory and lets waiting requests share the result. */
    private synchronized Directory build(Owner owner, String version) {
        return find(owner, version).orElseGet(() -> {
            var directory = new Directory(
                    queries.list("contacts", Directories::card, owner.shard()).await());
            kept.put(owner, new SoftReference<>(new Versioned(version, directory)));
            return directory;
        });
    }

    private static Card card(Row row) {
        Double revised = row.getDouble(8);
        return new Card(
                row.getUUID(0),
                row.getString(1),
                row.getString(2),
                List.of(row.getArrayOfStrings(3)),
                List.of(row.getArrayOfStrings(4)),
                row.getString(5),
                row.getString(6),
                row.getBoolean(7),
                revised == null ? OptionalDouble.empty() : OptionalDouble.of(revised));
    }
}
