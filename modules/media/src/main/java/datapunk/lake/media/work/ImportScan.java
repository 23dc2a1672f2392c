package datapunk.lake.media.work;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.archive.ZipPart;
import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.media.catalogue.Catalogue;
import datapunk.lake.media.catalogue.Location;
import datapunk.lake.media.catalogue.Source;
import datapunk.lake.media.source.EntryWalker;
import datapunk.lake.media.source.ItemFinder;
import datapunk.lake.media.source.SourceGuard;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.Owner;
import datapunk.lake.model.Texts;
import datapunk.lake.model.export.ExportLayout;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.LocalCopy;
import datapunk.lake.objects.Scratch;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.StoredObject;
import datapunk.lake.pg.job.Job;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the media in the files of one import, and records where they are. */
final class ImportScan {
    private static final Logger LOG = Logger.getLogger(ImportScan.class.getName());
    private static final int INPUTS_AT_ONCE = 5000;
    private static final int ROWS_AT_ONCE = 1000;
    /** Reading the last email of a deflated mailbox unpacks all of it. */
    private static final long MAX_DEFLATED_MAILBOX = 4 << 20;

    private static final long FIRST_TIME = Instant.parse("0001-01-01T00:00:00Z").toEpochMilli();
    private static final long LAST_TIME = Instant.parse("9999-12-31T00:00:00Z").toEpochMilli();

    private record Input(String path, String key, String name) {}

    /** A line of the import report. {@code prefix} is the path of a file, or the start of those in a folder. */
    private record Line(String prefix, String format, ReadOptions options, List<String> otherNames) {}

    private final Workspace workspace;
    private final Catalogue catalogue;
    private final Owner owner;
    private final UUID importId;
    private final String place;
    private final ItemFinder finder;
    private final Map<String, List<Line>> linesByInput = new HashMap<>();
    private final Map<UUID, JsonObject> sources = new LinkedHashMap<>();
    private final FoundLocations files;
    private boolean complete = true;

    ImportScan(Workspace workspace, Owner owner, UUID importId, String place) {
        this.workspace = workspace;
        this.catalogue = workspace.catalogue();
        this.owner = owner;
        this.importId = importId;
        this.place = place;
        this.files = new FoundLocations(workspace, owner);
        Set<String> ambiguousSizes =
                Set.copyOf(catalogue.read("scan_ambiguous_sizes", row -> row.getString(0), owner.shard()));
        this.finder = new ItemFinder(size -> ambiguousSizes.contains(Long.toString(size)));
    }

    /** @throws StoreException if a bucket that has uploads is unavailable, so that the scan must be repeated */
    void run() throws IOException {
        long copies = adoptCopies();
        for (Line line : catalogue.read("scan_lines", ImportScan::line, owner.shard(), importId)) {
            int archive = line.prefix().indexOf("!/");
            linesByInput
                    .computeIfAbsent(
                            archive < 0 ? line.prefix() : line.prefix().substring(0, archive), _ -> new ArrayList<>(1))
                    .add(line);
        }
        for (int first = 0; !linesByInput.isEmpty(); first += INPUTS_AT_ONCE) {
            List<Input> inputs = catalogue.read(
                    "scan_inputs",
                    row -> new Input(row.getString(0), row.getString(1), row.getString(2)),
                    owner.shard(),
                    importId,
                    first,
                    first + INPUTS_AT_ONCE - 1);
            scan(inputs);
            if (inputs.size() < INPUTS_AT_ONCE) {
                break;
            }
        }
        flush();
        // The user may have deleted a file that the lake has copied meanwhile. The next scan reads the copy.
        if (adoptCopies() == copies || complete) {
            catalogue.write("scan_end", owner.shard(), importId, complete);
        }
    }

    private long adoptCopies() {
        return Job.await(() -> catalogue.update("scan_adopt", row -> row.getLong(0), owner.shard(), importId))
                .getFirst();
    }

    private static Line line(Row row) {
        String path = row.getString(0);
        int folder = path.lastIndexOf("/*");
        Map<String, String> options = new HashMap<>();
        row.getJsonObject(2).forEach(option -> options.put(option.getKey(), String.valueOf(option.getValue())));
        return new Line(
                folder < 0 ? path : path.substring(0, folder + 1),
                row.getString(1),
                ReadOptions.parse(options),
                List.of(row.getArrayOfStrings(3)));
    }

    /** The lines of the file itself, and those of the imported folder that it is in. */
    private List<Line> lines(String name) {
        int archive = name.indexOf("!/");
        return Stream.of(archive < 0 ? name : name.substring(0, archive), name.substring(0, name.indexOf('/') + 1))
                .flatMap(key -> linesByInput.getOrDefault(key, List.of()).stream())
                .toList();
    }

    private void scan(List<Input> inputs) throws IOException {
        String[] paths = inputs.stream().map(Input::path).toArray(String[]::new);
        Map<String, List<Source>> stored = catalogue.read("scan_stored", Source::of, owner.shard(), paths).stream()
                .collect(Collectors.groupingBy(Source::path));
        List<Source> found = new ArrayList<>();
        for (Input input : inputs) {
            if (!lines(input.name()).isEmpty()) {
                source(input, findStored(input, stored.getOrDefault(input.path(), List.of())))
                        .ifPresent(found::add);
            }
        }
        UUID[] ids = found.stream().map(Source::id).toArray(UUID[]::new);
        Set<UUID> done =
                Set.copyOf(catalogue.read("scan_done_sources", row -> row.getUUID(0), owner.shard(), importId, ids));
        try (Scratch scratch = workspace.scratch();
                CrashGuard guard = workspace.guard(false)) {
            for (Source source : found) {
                if (!done.contains(source.id())) {
                    scan(source, scratch.path(), SourceGuard.of(guard, source));
                }
            }
        }
    }

    /** The source that the lake already has in its store for an input: its copy, or else the latest restored version. */
    private static Optional<Source> findStored(Input input, List<Source> atPath) {
        return atPath.reversed().stream()
                .filter(one -> input.key().isEmpty()
                        ? one.origin() == Source.Origin.PATH
                        : one.origin() == Source.Origin.UPLOAD && one.key().equals(input.key()))
                .findFirst();
    }

    private Optional<Source> source(Input input, Optional<Source> stored) throws IOException {
        boolean uploaded = !input.key().isEmpty();
        try {
            Optional<StoredObject> file = workspace.sources().find(input.path(), input.key());
            if ((uploaded || file.isEmpty())
                    && stored.isPresent()
                    && workspace.sources().isUnchanged(stored.get())) {
                return stored;
            }
            complete &= file.isPresent();
            return file.map(now -> Source.create(
                    uploaded ? Source.Origin.UPLOAD : Source.Origin.PATH,
                    place,
                    input.path(),
                    input.key(),
                    input.name(),
                    now.bytes(),
                    uploaded ? 0 : now.modified()));
        } catch (IOException e) {
            unreadable(uploaded, e);
            return Optional.empty();
        }
    }

    private void scan(Source source, Path folder, SourceGuard crashes) throws IOException {
        List<Line> lines = lines(source.name());
        List<String> names = Stream.concat(
                        Stream.of(source.name()), lines.stream().flatMap(line -> line.otherNames().stream()))
                .distinct()
                .toList();
        var any = new AtomicBoolean();
        try (LocalCopy copy = workspace.sources().fetch(source)) {
            for (String name : names) {
                EntryWalker.walk(copy.path(), source.name(), folder, crashes, (entry, content) -> {
                    String path = entry.path().isEmpty() ? name : name + "!/" + entry.path();
                    Function<String, Optional<ReadOptions>> options =
                            format -> options(lines, entry.container().orElse(format), path);
                    finder.find(content, entry.bytes(), path, options, Optional.of(crashes), found -> {
                        any.set(true);
                        add(source, entry, found);
                    });
                });
            }
            if (any.get()) {
                sources.put(source.id(), source.json().put("scanned_by", importId.toString()));
            }
        } catch (IOException e) {
            unreadable(!source.key().isEmpty(), e);
        } catch (FaultException | CancellationException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            LOG.log(Level.SEVERE, "event=media-scan-broken import=" + importId, e);
            complete = false;
        }
    }

    /** An upload may be deleted after its scan, so the scan must not end while its store is unavailable. */
    private void unreadable(boolean uploaded, IOException error) throws IOException {
        if (uploaded && !(error instanceof StoreException known && known.kind() == StoreException.Kind.MISSING)) {
            throw error;
        }
        if (complete) {
            LOG.info(() -> "event=media-scan-incomplete import=" + importId);
        }
        complete = false;
    }

    /** Those of the most specific line. A format without a line was excluded from the import. */
    private static Optional<ReadOptions> options(List<Line> lines, String format, String path) {
        return lines.stream()
                .filter(line -> line.format().equals(format) || line.format().equals(ExportLayout.ORIGINALS))
                .max(Comparator.comparingInt(
                        line -> path.startsWith(line.prefix()) ? line.prefix().length() : -1))
                .map(Line::options);
    }

    private void add(Source source, EntryWalker.Entry entry, ItemFinder.Found found) {
        ItemRecord record = found.record();
        boolean packed = entry.nested()
                || (entry.container().isPresent() && workspace.sources().isInBucket(source))
                || (found.type().equals(Location.MAILBOX)
                        && entry.zip().filter(ZipPart::deflated).isPresent()
                        && entry.bytes() > MAX_DEFLATED_MAILBOX);
        var location = new Location(
                record.id(),
                source,
                found.type(),
                entry.path(),
                entry.number(),
                found.start(),
                found.length(),
                packed ? Optional.empty() : entry.zip(),
                packed,
                false,
                Optional.empty());
        OptionalLong time = record.span().start();
        if (time.isPresent() && (time.getAsLong() < FIRST_TIME || time.getAsLong() > LAST_TIME)) {
            return; // the import has rejected it
        }
        sources.computeIfAbsent(source.id(), _ -> source.json());
        files.add(
                record,
                location.json()
                        .put("feed", record.feed().name())
                        .put("kind", record.kind().code())
                        .put("digest", location.isMail() ? digest(record.texts()) : null)
                        .put(
                                "t",
                                time.isPresent()
                                        ? Instant.ofEpochMilli(time.getAsLong()).toString()
                                        : "-infinity"));
        if (files.size() >= ROWS_AT_ONCE) {
            flush();
        }
        if (location.isMail()) {
            // Locating an email means parsing it again, and its text is shown without that.
            workspace.bus().indexPriority().await(owner);
        }
    }

    private static String digest(Texts email) {
        return new Sha256().add(email.title() + "\n" + email.body()).id().toString();
    }

    private void flush() {
        if (!sources.isEmpty()) {
            workspace.ask(StoreWriteApi.REST, new StoreWriteApi.Rest()); // yields to interactive queries
            files.store(sources.values());
            sources.clear();
        }
    }
}
