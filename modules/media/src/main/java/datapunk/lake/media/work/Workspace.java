package datapunk.lake.media.work;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.photos.PhotoFilesApi;
import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.formats.crash.CrashJournal;
import datapunk.lake.media.catalogue.Catalogue;
import datapunk.lake.media.image.Renderer;
import datapunk.lake.media.source.FileCache;
import datapunk.lake.media.source.Sources;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.Scratch;
import datapunk.lake.pg.job.Job;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;

/**
 * What all parts of the module work with.
 *
 * @param folderId the ID of this process's data folder
 */
public record Workspace(
        Bus bus, Catalogue catalogue, Sources sources, FileCache cache, Renderer renderer, String folderId) {
    private static final String SHARED = "shared";

    /** The place, as in {@code import.place}, where this process stores files. */
    public String storePlace() {
        return sources.stores().originals().shared().isPresent() ? SHARED : folderId;
    }

    /** The places whose files this process can read. */
    public String[] places() {
        return new String[] {"", folderId, storePlace()};
    }

    /** A new temporary folder. */
    public Scratch scratch() throws IOException {
        return Scratch.create(sources.stores().temporary(), 0, "media");
    }

    /** Guards this thread's reading of outside files against crashes. With {@code retries}, nothing is skipped at first. */
    public CrashGuard guard(boolean retries) {
        return new CrashGuard(
                CrashJournal.in(sources.stores().temporary()),
                UUID.randomUUID(),
                retries,
                e -> e instanceof FaultException || e instanceof CancellationException);
    }

    /** Makes a call and waits for it. */
    public <Q extends BusMessage, A extends BusMessage> A ask(Call<Q, A> call, Q request) {
        return Job.await(() -> bus.ask(call, request));
    }

    /** The items that must be served without a position. Blocks. */
    public Set<UUID> redacted(Owner owner) {
        return ask(PhotoFilesApi.REDACTED, new PhotoFilesApi.FindRedacted(owner))
                .items();
    }

    /** The items that must be copied without a position, including hidden ones. Blocks. */
    Set<UUID> redactedInCopies(Owner owner) {
        Set<UUID> items = new HashSet<>(redacted(owner));
        items.addAll(catalogue.read("hidden_redacted", row -> row.getUUID(0), owner.shard()));
        return items;
    }

    /** A task that skips fenced accounts, and ends quietly when it meets a fence. */
    public AccountLanes.Task unlessFenced(AccountLanes.Task task) {
        return owner -> {
            try {
                if (catalogue.read("fenced", _ -> true, owner.shard()).isEmpty()) {
                    task.run(owner);
                }
            } catch (FaultException e) {
                if (!AccountApi.isMoving(e)) {
                    throw e;
                }
            }
        };
    }

    /** All accounts. Blocks. */
    public List<Owner> accounts() {
        return catalogue.read("accounts", row -> new Owner(row.getInteger(0)));
    }
}
