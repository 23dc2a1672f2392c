package datapunk.lake.ingest.sort;

import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.bus.store.live.RejectFormat;
import datapunk.lake.ingest.sort.TemporaryFile.Part;
import datapunk.lake.model.Item;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes the chunks of a content whose items may be in no order of time, and gives the same items in chunks that are, so
 * that each commit changes few days. Chunks are passed on at once as long as their items come in order, forwards or
 * backwards. From the first that is not in order, they wait in a temporary file until the last one has come. What is
 * given depends only on the content, so a resumed import can skip what is committed.
 */
public final class ItemSorter implements AutoCloseable {
    private static final Comparator<Item> ORDER = Comparator.comparing(
                    (Item item) -> item.feed().name())
            .thenComparing(Item::kind)
            .thenComparingLong(item -> item.span().start().orElse(Long.MIN_VALUE))
            .thenComparing(Item::id)
            .thenComparing(Item::payload)
            .thenComparingLong(Item::position);

    /** Characters for which a record without any text counts. */
    private static final int OVERHEAD = 200;

    private final Path folder;
    private final long committed;
    private final long charactersPerChunk;
    private final ItemFormat format = new ItemFormat();
    private final List<Part> runs = new ArrayList<>();
    private final List<Part> rejects = new ArrayList<>();
    private final DayOrder dayOrder = new DayOrder();
    private long passedOn;
    private @Nullable TemporaryFile file;

    /**
     * A sorter of one content.
     *
     * @param folder where temporary files may lie; created when it is missing
     * @param committed number of records that are committed already, in the order in which they were given
     * @param charactersPerChunk about how much text a chunk holds
     */
    public ItemSorter(Path folder, long committed, long charactersPerChunk) {
        this.folder = folder;
        this.committed = committed;
        this.charactersPerChunk = charactersPerChunk;
    }

    /** Number of records that were committed before. */
    public long committed() {
        return committed;
    }

    /** Takes a chunk that is not the last. @param chunks receives it if it is in order and not committed */
    public void add(Append chunk, Consumer<Append> chunks) {
        if (!runs.isEmpty() || !dayOrder.continuesWith(chunk.observations().items())) {
            keep(chunk);
            return;
        }
        passedOn = chunk.to();
        if (chunk.to() > committed) {
            chunks.accept(chunk);
        }
    }

    private void keep(Append chunk) {
        List<Item> items = new ArrayList<>(chunk.observations().items());
        items.sort(ORDER);
        try {
            TemporaryFile target = file;
            if (target == null) {
                target = new TemporaryFile(folder);
                file = target;
            }
            runs.add(target.append(out -> {
                for (Item item : items) {
                    format.write(item, out);
                }
            }));
            rejects.add(target.append(out -> {
                for (RejectedRecord reject : chunk.rejects()) {
                    RejectFormat.write(out, reject);
                }
            }));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Takes the last chunk, and gives all in the order of time that are not committed; then the rejected records. */
    public void finish(Append last, Consumer<Append> chunks) {
        if (runs.isEmpty()) {
            chunks.accept(last);
            return;
        }
        keep(last);
        var next = new NextChunk(last, chunks);
        try {
            mergeItems(next);
            addRejects(next);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        next.give(true);
    }

    private DataInputStream read(Part part) {
        return Objects.requireNonNull(file).read(part);
    }

    private void mergeItems(NextChunk next) throws IOException {
        var heads = new PriorityQueue<Run>(Comparator.comparing(Run::head, ORDER));
        for (Part part : runs) {
            var run = new Run(read(part));
            if (run.advance()) {
                heads.add(run);
            }
        }
        while (!heads.isEmpty()) {
            Run run = heads.remove();
            Item item = run.head();
            if (run.advance()) {
                heads.add(run);
            }
            next.items.add(item);
            next.grow(item.attributes().length() + item.texts().length());
        }
    }

    private void addRejects(NextChunk next) throws IOException {
        for (Part part : rejects) {
            DataInputStream in = read(part);
            for (var reject = ItemFormat.readReject(in); reject.isPresent(); reject = ItemFormat.readReject(in)) {
                next.rejects.add(reject.get());
                next.grow(reject.get().fragment().length());
            }
        }
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The chunk that is being filled. */
    private final class NextChunk {
        private final Append last;
        private final Consumer<Append> chunks;
        private final List<Item> items = new ArrayList<>();
        private final List<RejectedRecord> rejects = new ArrayList<>();
        private long from = passedOn;
        private long characters;

        NextChunk(Append last, Consumer<Append> chunks) {
            this.last = last;
            this.chunks = chunks;
        }

        void grow(long more) {
            characters += OVERHEAD + more;
            if (characters >= charactersPerChunk) {
                give(false);
            }
        }

        /** Passes the chunk on, unless it is committed already, and begins the next one. */
        void give(boolean end) {
            long to = from + items.size() + rejects.size();
            if (to > committed || end) {
                chunks.accept(new Append(
                        last.owner(),
                        last.id(),
                        last.file(),
                        new Observations(List.of(), List.of(), items),
                        rejects,
                        from,
                        to,
                        Map.of(),
                        Map.of(),
                        end ? last.end() : Optional.empty()));
            }
            from = to;
            characters = 0;
            items.clear();
            rejects.clear();
        }
    }

    /** The sorted items of one chunk. */
    private final class Run {
        private final DataInputStream in;
        private Optional<Item> head = Optional.empty();

        Run(DataInputStream in) {
            this.in = in;
        }

        Item head() {
            return head.orElseThrow();
        }

        /** Goes to the next item. @return whether there is one */
        boolean advance() throws IOException {
            try {
                head = Optional.of(format.read(in));
                return true;
            } catch (EOFException e) {
                return false;
            }
        }
    }
}
