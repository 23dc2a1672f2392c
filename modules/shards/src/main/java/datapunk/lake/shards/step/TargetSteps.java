package datapunk.lake.shards.step;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.shard.Residence;
import datapunk.lake.bus.store.shard.Residence.Fence;
import datapunk.lake.bus.store.shard.ResidenceApi;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.Scratch;
import datapunk.lake.objects.originals.OriginalKey;
import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.shards.peer.PeerClient;
import datapunk.lake.shards.residence.Residences;
import datapunk.lake.shards.state.Shard;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The target's part in one attempt of a move. It downloads from the source, so no proxy's upload limit applies. */
final class TargetSteps {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Bus bus;
    private final PeerClient client;
    private final LocalStorage storage;
    private final OriginalStore store;
    private final Attempt attempt;

    /** An attempt to move an account here. */
    record Attempt(Owner account, long epoch, Shard source, StepProgress progress) {}

    TargetSteps(Bus bus, PeerClient client, LocalStorage storage, Attempt attempt) {
        this.bus = bus;
        this.client = client;
        this.storage = storage;
        this.store = storage.originals();
        this.attempt = attempt;
    }

    void receive(String name, long created) throws IOException {
        requireOwnStore();
        bus.ask(ResidenceApi.RECEIVE, new ResidenceApi.Receive(attempt.account(), name, created, attempt.epoch()))
                .await();
    }

    /** With one store for both, deleting either copy would delete the other's files. Addresses do not reveal that. */
    private void requireOwnStore() throws IOException {
        String content = "Probe " + attempt.epoch();
        String key = OriginalKey.of(attempt.account(), new Sha256().add(content).hex());
        try (Scratch scratch = createScratch(0)) {
            store.move(Files.writeString(scratch.path().resolve("probe"), content), key);
            if (listAtSource().containsKey(key)) {
                throw Fault.user(
                                "originals-shared",
                                "Both shards keep their originals in the same place. Give each its own bucket or folder.")
                        .exception();
            }
        } finally {
            store.delete(key);
        }
    }

    /** Makes the account's originals here equal to those on the source. */
    void copyOriginals() throws IOException {
        require(Set.of(Fence.RECEIVING));
        Map<String, Long> wanted = listAtSource();
        Map<String, Long> present = store.listOf(attempt.account());
        for (String key : present.keySet()) {
            if (!wanted.containsKey(key)) {
                store.delete(key);
            }
        }
        for (Map.Entry<String, Long> original : wanted.entrySet()) {
            if (original.getValue().equals(present.get(original.getKey()))) {
                attempt.progress().add(original.getValue());
            } else {
                copyOriginal(original.getKey(), original.getValue());
            }
        }
    }

    private Map<String, Long> listAtSource() throws IOException {
        try (InputStream list = open("originals")) {
            var json = new JsonObject(Buffer.buffer(list.readAllBytes()));
            return json.fieldNames().stream().collect(Collectors.toMap(key -> key, json::getLong));
        }
    }

    /** An original that has just been deleted on the source is not needed here either. */
    private void copyOriginal(String listed, long bytes) throws IOException {
        String sha256 = OriginalKey.sha256(listed);
        try (Scratch scratch = createScratch(bytes);
                InputStream content = open(sha256)) {
            Path file = scratch.path().resolve("original");
            Files.copy(attempt.progress().watch(content), file);
            if (Files.size(file) != bytes) {
                throw Fault.outside("copy-interrupted", "The copy of an original was interrupted.")
                        .exception();
            }
            if (!new Sha256().add(file).hex().equals(sha256)) {
                throw Fault.user(
                                "original-damaged",
                                "The original " + listed + " is damaged on "
                                        + attempt.source().name() + ". Restore that file from a backup, or delete it.")
                        .exception();
            }
            store.move(file, OriginalKey.of(attempt.account(), sha256));
        } catch (FaultException e) {
            if (!PeerClient.hasCode(e, SourceSteps.ORIGINAL_MISSING)) {
                throw e;
            }
        }
    }

    private Scratch createScratch(long bytes) throws IOException {
        return Scratch.create(storage.data().resolve("tmp"), bytes, "an original of the account");
    }

    void copyRows() throws IOException {
        copyOriginals();
        try (InputStream rows = open("rows")) {
            InputStream counted = attempt.progress().watch(rows);
            bus.ask(ResidenceApi.LOAD_ROWS, new ResidenceApi.LoadRows(attempt.account(), attempt.epoch(), counted))
                    .await();
        }
    }

    void activate() {
        Residence own = require(Set.of(Fence.ARRIVING, Fence.NONE));
        new Residences(bus).change(own, own.with(Fence.NONE));
    }

    private Residence require(Set<Fence> fences) {
        return new Residences(bus)
                .find(attempt.account().shard())
                .filter(own -> own.epoch() == attempt.epoch() && fences.contains(own.fence()))
                .orElseThrow(ResidenceApi.CHANGED::exception);
    }

    private InputStream open(String part) {
        String path = "/copies/" + attempt.account().shard() + "/" + part + "?epoch=" + attempt.epoch();
        return client.stream(attempt.source(), HttpMethod.GET, path, new JsonObject(), PATIENCE)
                .await();
    }
}
