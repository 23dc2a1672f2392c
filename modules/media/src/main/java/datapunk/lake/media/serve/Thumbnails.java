package datapunk.lake.media.serve;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.media.MediaApi.Item;
import datapunk.lake.media.catalogue.Location;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.media.image.Renderer;
import datapunk.lake.media.source.FileCache;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.Scratch;
import datapunk.lake.pg.job.Job;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Makes thumbnails. Small ones are stored in PostgreSQL, large ones are cached briefly. Thread-safe. */
public final class Thumbnails {
    private static final int SMALL = MediaApi.SIZES.getFirst();

    /** A thumbnail, or why there is none. */
    private record Outcome(
            UUID item, @Nullable Body image, @Nullable Fault fault) {}

    private final Workspace workspace;
    private final MediaFiles files;
    private final MissingThumbnails missing;

    /** Makes them from these files. */
    public Thumbnails(Workspace workspace, MediaFiles files) {
        this.workspace = workspace;
        this.files = files;
        this.missing = new MissingThumbnails(owner -> workspace
                .catalogue()
                .read(
                        "thumbnails_count",
                        row -> row.getLong(0),
                        owner.shard(),
                        workspace.renderer().tools().types())
                .getFirst());
    }

    MissingThumbnails missing() {
        return missing;
    }

    /** The stored small thumbnail, if there is one. Does not block. Fails if decoding the file has failed before. */
    public Future<Optional<Body>> stored(Owner owner, UUID item) {
        return workspace
                .catalogue()
                .query("thumbnail", row -> row, owner.shard(), item)
                .map(rows -> rows.stream().findFirst().map(row -> {
                    if (row.getBuffer(0) == null) {
                        throw MediaFaults.ofDecoder(row.getString(1))
                                .orElse(MediaFaults.DAMAGED)
                                .exception();
                    }
                    return Body.wrap(row.getBuffer(0).getBytes());
                }));
    }

    /** Makes a thumbnail that a user waits for. Blocks. */
    public Body make(Item item, int size) throws IOException {
        List<Location> locations = files.locations(item);
        UUID id = locations.getFirst().item();
        if (!locations.getFirst().isVisual()) {
            throw MediaFaults.UNSUPPORTED.exception();
        }
        Optional<Body> stored = Job.await(() -> stored(item.owner(), id));
        if (size != SMALL) {
            var key = new FileCache.Key(item.owner(), id, "size " + size);
            return Body.wrap(Files.readAllBytes(workspace.cache().get(key, file -> makeLarge(locations, size, file))));
        }
        if (stored.isPresent()) {
            return stored.get();
        }
        Outcome outcome = render(List.of(files.readable(locations)), false).getFirst();
        storeLater(item.owner(), outcome);
        if (outcome.image() == null) {
            throw Objects.requireNonNull(outcome.fault()).exception();
        }
        return outcome.image();
    }

    /** A database that cannot be written to must not keep the picture from being shown. */
    private void storeLater(Owner owner, Outcome outcome) {
        store(owner, List.of(outcome)).otherwiseEmpty();
    }

    private void makeLarge(List<Location> locations, int size, Path target) throws IOException {
        Location location = files.readable(locations);
        try (Scratch scratch = workspace.scratch()) {
            var input = new Renderer.Input(scratch.path().resolve("file"), location.storedType());
            workspace.sources().linkOrCopy(location, input.file());
            Files.move(workspace.renderer().render(input, Renderer.Target.of(size, false)), target);
        }
    }

    /** Makes and stores the small thumbnails of those items whose files can be read now. Blocks. */
    void makeInBackground(Owner owner, List<UUID> items) throws IOException {
        List<Location> readable = new ArrayList<>();
        for (UUID item : items) {
            try {
                readable.add(files.readable(workspace.catalogue().locations(owner, item)));
            } catch (IOException _) {
                // Tried again when it is requested, or after the next import.
            } catch (FaultException e) {
                if (!e.fault().code().startsWith("media-")) {
                    throw e;
                }
            }
        }
        // Each video has a process of its own anyway, and several unpacked ones could fill the disk.
        Map<Object, List<Location>> batches = readable.stream()
                .collect(Collectors.groupingBy(one -> one.storedType().startsWith("image/") ? "photos" : one.item()));
        for (List<Location> batch : batches.values()) {
            List<Outcome> outcomes = render(batch, true);
            Job.await(() -> store(owner, outcomes));
        }
    }

    private List<Outcome> render(List<Location> locations, boolean background) throws IOException {
        List<Outcome> outcomes = new ArrayList<>();
        Map<Renderer.Input, UUID> inputs = new LinkedHashMap<>();
        try (Scratch scratch = workspace.scratch()) {
            for (Location location : locations) {
                var input = new Renderer.Input(
                        scratch.path().resolve("f" + (inputs.size() + outcomes.size())), location.storedType());
                try {
                    workspace.sources().linkOrCopy(location, input.file());
                    inputs.put(input, location.item());
                } catch (FaultException e) {
                    outcomes.add(new Outcome(location.item(), null, e.fault()));
                } catch (IOException e) {
                    outcomes.add(new Outcome(location.item(), null, MediaFiles.fault(e)));
                }
            }
            var faults =
                    workspace.renderer().render(List.copyOf(inputs.keySet()), Renderer.Target.of(SMALL, background));
            for (Map.Entry<Renderer.Input, UUID> input : inputs.entrySet()) {
                Fault fault = faults.get(input.getKey());
                Body image = fault == null
                        ? Body.wrap(Files.readAllBytes(input.getKey().output()))
                        : null;
                outcomes.add(new Outcome(input.getValue(), image, fault));
            }
        }
        return outcomes;
    }

    private Future<?> store(Owner owner, List<Outcome> outcomes) {
        List<Outcome> lasting = outcomes.stream()
                .filter(one -> one.fault() == null
                        || MediaFaults.ofDecoder(one.fault().code()).isPresent())
                .toList();
        if (lasting.isEmpty()) {
            return Future.succeededFuture();
        }
        return workspace
                .catalogue()
                .update(
                        "thumbnail_add",
                        row -> row.getBoolean(0),
                        owner.shard(),
                        lasting.stream().map(Outcome::item).toArray(UUID[]::new),
                        lasting.stream()
                                .map(one ->
                                        one.image() == null ? null : one.image().buffer())
                                .toArray(Buffer[]::new),
                        lasting.stream()
                                .map(one ->
                                        one.fault() == null ? null : one.fault().code())
                                .toArray(String[]::new))
                .onSuccess(areNew -> missing.subtract(owner, Collections.frequency(areNew, true)));
    }
}
