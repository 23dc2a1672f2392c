package datapunk.lake.search;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.model.Owner;
import datapunk.lake.search.index.AccountIndex;
import datapunk.lake.search.index.Feed;
import datapunk.lake.search.people.RosterCache;
import datapunk.lake.search.photo.AccountPhotos;
import datapunk.lake.search.photo.PhotoEmbedder;
import datapunk.lake.search.photo.PhotoEmbeddingUpdate;
import datapunk.lake.search.photo.PhotoLibraries;
import datapunk.lake.search.receipt.TotalFinder;
import datapunk.lake.search.spending.MoneyCache;
import datapunk.lake.search.vector.ActiveModel;
import datapunk.lake.search.vector.Embedder;
import datapunk.lake.search.vector.EmbeddingUpdate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.lucene.util.IOUtils;

/** The index and the embeddings of each account. Accounts share nothing but the models. Thread-safe. */
final class Accounts {
    private static final int IDLE_CHECKS_PER_MINUTE = 10;

    private final Bus bus;
    private final Path folder;
    private final ActiveModel model;
    private final PhotoEmbedder photoModel;
    private final PhotoLibraries photos;
    private final Consumer<Owner> requestUpdate;
    private final Map<Owner, Account> accounts = new ConcurrentHashMap<>();

    /** What search has of one account. */
    record Account(
            AccountIndex index, RosterCache rosters, AccountPhotos photos, MoneyCache money, TotalFinder totals) {}

    Accounts(Bus bus, Path folder, ActiveModel model, PhotoLibraries photos, Consumer<Owner> requestUpdate) {
        this.bus = bus;
        this.folder = folder;
        this.model = model;
        this.photoModel = photos.embedder();
        this.photos = photos;
        this.requestUpdate = requestUpdate;
    }

    Account of(Owner owner) {
        return accounts.computeIfAbsent(
                owner,
                _ -> new Account(
                        new AccountIndex(new Feed(bus, owner), folder(owner), () -> requestUpdate.accept(owner)),
                        new RosterCache(),
                        photos.open(owner),
                        new MoneyCache(),
                        new TotalFinder()));
    }

    EmbeddingUpdate.Outcome updateEmbeddings(Owner owner, Predicate<Embedder> mayEmbed, BooleanSupplier isStopped)
            throws IOException {
        return model.use(
                owner,
                (vectors, embedder) -> new EmbeddingUpdate(of(owner).index(), vectors, embedder)
                        .run(() -> mayEmbed.test(embedder), isStopped));
    }

    /** {@code mayEmbed} receives the ID of the photo model. */
    EmbeddingUpdate.Outcome updatePhotos(Owner owner, Predicate<String> mayEmbed, BooleanSupplier isStopped)
            throws IOException {
        Account account = of(owner);
        return new PhotoEmbeddingUpdate(bus, account.index(), account.photos(), isStopped).run(mayEmbed);
    }

    /** Follows the files of the photo model, and frees what has not been used for a while. Blocks. */
    void followPhotoModel() {
        photoModel.follow();
        photoModel.checkFiles();
        photoModel.closeIdle();
        accounts.values().forEach(account -> account.photos().vectors().closeIdle(PhotoEmbedder.IDLE));
    }

    PhotoEmbedder getPhotoModel() {
        return photoModel;
    }

    ActiveModel getModel() {
        return model;
    }

    /** The accounts that have been used. */
    Set<Owner> known() {
        return Set.copyOf(accounts.keySet());
    }

    /**
     * How often an account without changes is checked for work that another process has left. With many accounts it grows,
     * so that an idle lake costs the same however many it has.
     */
    Duration idleInterval() {
        return Duration.ofMinutes(Math.max(1, Math.ceilDiv(accounts.size(), IDLE_CHECKS_PER_MINUTE)));
    }

    /** Lists the accounts in the database, and deletes the indexes that a restore or a rebuild has left. Blocks. */
    List<Owner> discover() throws IOException {
        // Listed first, so that the folder of an account that another process is just creating is not among them.
        List<Path> stale = new ArrayList<>();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> folders = Files.list(folder)) {
                folders.filter(path -> path.getFileName().toString().matches("-?\\d+(\\.new)?"))
                        .forEach(stale::add);
            }
        }
        List<Owner> owners = bus.ask(StoreApi.LIST_ACCOUNTS, new StoreApi.ListAccounts()).await().accounts().stream()
                .map(StoreApi.Account::owner)
                .toList();
        owners.forEach(owner -> stale.remove(folder(owner)));
        IOUtils.rm(stale.toArray(Path[]::new));
        return owners;
    }

    /** Closes the index of an account and deletes its files, and returns whether it had any. For the indexing thread. */
    boolean delete(Owner owner) throws IOException {
        Account account = accounts.remove(owner);
        model.forget(owner);
        if (account != null) {
            account.photos().vectors().close();
            photoModel.forgetQueries();
            account.index().words().close();
        }
        Path[] present = Stream.of(folder(owner), folder.resolve(owner.shard() + ".new"))
                .filter(Files::exists)
                .toArray(Path[]::new);
        IOUtils.rm(present);
        return present.length > 0;
    }

    /** Closes everything, and returns the number of accounts. */
    int close() throws IOException {
        model.close();
        photoModel.close();
        accounts.values().forEach(account -> account.photos().vectors().close());
        IOUtils.close(accounts.values().stream().map(one -> one.index().words()).toList());
        return accounts.size();
    }

    private Path folder(Owner owner) {
        return folder.resolve(Integer.toString(owner.shard()));
    }
}
