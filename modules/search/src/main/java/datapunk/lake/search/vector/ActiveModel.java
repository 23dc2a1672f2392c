package datapunk.lake.search.vector;

import datapunk.lake.model.Owner;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiFunction;

/** The model of this process with each account's vectors in its space. It can be replaced while searches run. */
public final class ActiveModel implements AutoCloseable {
    private final BiFunction<Owner, String, VectorRows> rows;
    private volatile Space current = new Space(Embedder.disabled());

    /** Work that needs a model and its vectors to stay open. */
    public interface Work<T> {
        /** Does it. */
        T run(AccountVectors vectors, Embedder embedder) throws IOException;
    }

    private record Space(Embedder embedder, Map<Owner, AccountVectors> vectors, ReadWriteLock inUse) {
        Space(Embedder embedder) {
            this(embedder, new ConcurrentHashMap<>(), new ReentrantReadWriteLock());
        }

        void close() {
            embedder.close();
            vectors.values().forEach(AccountVectors::close);
        }
    }

    /** Starts without a model. The function gives the rows of an account for a model's ID. */
    public ActiveModel(BiFunction<Owner, String, VectorRows> rows) {
        this.rows = rows;
    }

    /** Returns the embedder, for its name and state. To embed, call {@link #use}. */
    public Embedder getEmbedder() {
        return current.embedder();
    }

    /** Runs work with the current model. It never waits for a replacement. */
    public <T> T use(Owner owner, Work<T> work) throws IOException {
        while (true) {
            Space space = current;
            if (space.inUse().readLock().tryLock()) {
                try {
                    if (space.inUse().equals(current.inUse())) {
                        Embedder embedder = space.embedder();
                        return work.run(
                                space.vectors()
                                        .computeIfAbsent(
                                                owner,
                                                _ -> new AccountVectors(
                                                        rows.apply(owner, embedder.id()), embedder.dimensions())),
                                embedder);
                    }
                } finally {
                    space.inUse().readLock().unlock();
                }
            }
        }
    }

    /** Switches at once, and then waits for the work that still uses the former model in order to close it. */
    public synchronized void replace(Embedder embedder) {
        Space former = current;
        current = new Space(embedder);
        former.inUse().writeLock().lock();
        try {
            former.close();
        } finally {
            former.inUse().writeLock().unlock();
        }
    }

    /** Frees the vectors of a deleted account. */
    public void forget(Owner owner) {
        Optional.ofNullable(current.vectors().remove(owner)).ifPresent(AccountVectors::close);
    }

    @Override
    public void close() {
        current.close();
    }
}
