package datapunk.lake.ingest.job;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.RereadApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreWriteApi.FileState;
import datapunk.lake.bus.store.StoreWriteApi.OpenFile;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.store.StoreWriteApi.ReadSettings;
import datapunk.lake.bus.store.StoreWriteApi.ReaderVersion;
import datapunk.lake.formats.ContentVisitor.ContentInfo;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.MappedTableReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.ingest.batch.BatchOrigin;
import datapunk.lake.ingest.marks.ImportMarks;
import datapunk.lake.ingest.marks.MarkStore;
import datapunk.lake.ingest.pipeline.InFlightWindow;
import datapunk.lake.ingest.sort.ItemSorter;
import datapunk.lake.ingest.statement.StatementMappings;
import datapunk.lake.ingest.transform.SecretFilter;
import datapunk.lake.ingest.transform.Transformer;
import datapunk.lake.ingest.validate.Validator;
import datapunk.lake.model.ObservationKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Opens the lines of an import's ledger. A resumed import finds them by their position, as long as its files are the
 * same; once another file has taken the place of one, by their content.
 */
final class LineOpener implements ImportVisitor.LedgerLines, MarkStore {
    /** How much of a content without a reader is remembered: enough to recognise its format later. */
    private static final int HEAD_BYTES = 4096;

    private final ImportContext context;
    private final OpenImport request;
    private final Retrier retrier;
    private final ChunkCommitter committer;
    private final Cancellation cancellation;
    private final int readersVersion;
    private final ImportMarks marks;
    private final StatementMappings mappings;
    /** By path, for the contents that have any. */
    private final Map<String, ReadOptions> options = new HashMap<>();
    /** The user's options that no reader has supported so far. */
    private final Set<String> unused;

    private final Set<String> earlierFormats = new HashSet<>();

    private int ordinal;
    private boolean renumbered;

    LineOpener(
            ImportContext context,
            OpenImport request,
            Retrier retrier,
            ChunkCommitter committer,
            Cancellation cancellation) {
        this.committer = committer;
        this.cancellation = cancellation;
        this.readersVersion = context.readers().version();
        this.unused = new HashSet<>(request.options().values().keySet());
        this.context = context;
        this.request = request;
        this.retrier = retrier;
        this.marks = new ImportMarks(request.owner(), this, new Transformer(context.maskSecrets()));
        this.mappings = new StatementMappings(
                request.options(),
                () -> ask(RereadApi.LIST_STATEMENTS, new RereadApi.ListStatements(request.owner()))
                        .readings());
    }

    /** Opens the next line. @throws ReplacedFileException when another file was there before */
    @Override
    public FileState open(UUID content, ContentInfo info) {
        cancellation.throwIfRequested();
        var question = new OpenFile(
                request.owner(),
                request.id(),
                renumbered ? OpenFile.ANY_ORDINAL : ordinal++,
                content,
                info.path(),
                readerVersion(info),
                info.bytes(),
                info.head().map(head -> head.latin1(HEAD_BYTES)).orElse(""),
                settings(info));
        FileState state = committer.open(question, !ImportVisitor.isArchive(info) && !info.isWholeFolder());
        ReadOptions applied = ReadOptions.parse(state.options());
        options.compute(info.path(), (_, _) -> applied.equals(ReadOptions.NONE) ? null : applied);
        if (state.entries() > 0) {
            ordinal += state.entries();
        }
        if (state.replaced()) {
            renumbered = true;
            if (!info.isUnread()) {
                throw new ReplacedFileException(info.path());
            }
        }
        if (!state.alreadyStored()) {
            marks.open(content, info, state.options());
        }
        return state;
    }

    @Override
    public ImportMarks marks() {
        return marks;
    }

    @Override
    public StatementMappings mappings() {
        return mappings;
    }

    @Override
    public <Q extends BusMessage, A extends BusMessage> A ask(Call<Q, A> call, Q question) {
        return retrier.ask(() -> context.bus().ask(call, question));
    }

    private ReadSettings settings(ContentInfo info) {
        Optional<FormatReader> reader = context.readers().named(info.format());
        Map<String, String> asked = request.options().findValues(info.path());
        Map<String, String> given = isMappedTable(info) ? mappings.getOptions(info.path()) : asked;
        var supported = new HashMap<String, String>();
        for (ReadOptions.Option option : reader.map(FormatReader::options).orElse(Set.of())) {
            supported.put(option.key(), given.getOrDefault(option.key(), ""));
        }
        unused.removeIf(key -> asked.containsKey(key) && Objects.equals(asked.get(key), supported.get(key)));
        boolean holdsDocuments = ImportVisitor.isArchive(info)
                || (info.isWholeFolder()
                        && reader.filter(FormatReader::isLastResort).isPresent());
        return new ReadSettings(
                supported,
                SecretFilter.version(context.maskSecrets()),
                reader.map(FormatReader::oldestCorrectVersion).orElse(1),
                holdsDocuments && mappings.mayTakeDocuments(request.reread().isPresent()));
    }

    private boolean isMappedTable(ContentInfo info) {
        return context.readers()
                .named(info.format())
                .filter(MappedTableReader.class::isInstance)
                .isPresent();
    }

    @Override
    public ReadOptions options(ContentInfo info) {
        return options.getOrDefault(info.path(), ReadOptions.NONE);
    }

    /** A sentence for each option of the user that applied to no file. */
    Stream<String> unusedOptions() {
        return Stream.of(ReadOptions.Option.values())
                .filter(option -> unused.contains(option.key()))
                .map(option -> option.flag()
                        + (option == ReadOptions.Option.COLUMNS
                                ? " had no effect: none of these files is a table with those columns."
                                : " had no effect: it does not apply to the format of these files."));
    }

    @Override
    public ContentSink sink(UUID content, ContentInfo info, long checkpoint) {
        Optional<ItemSorter> sorter = info.sorted()
                ? Optional.empty()
                : Optional.of(new ItemSorter(
                        context.temporaryFiles(), checkpoint, context.limits().charactersPerSortedChunk()));
        var pipelineInput = new PipelineInput(
                committer,
                sorter,
                new InFlightWindow(context.limits().batchesInFlight()),
                cancellation,
                request.isAutomatic() ? Optional.of(context.lull()) : Optional.empty());
        var origin = new BatchOrigin(request.owner(), request.id(), content, info.sorted() ? checkpoint : 0);
        var sink = new ContentSink(pipelineInput, retrier, context, origin, request).startingFrom(checkpoint);
        if (isMappedTable(info) && mappings.isInherited(info.path())) {
            sink.assumed("The options of an earlier file with the same header were used.");
        }
        return sink;
    }

    @Override
    public void throwIfCancelled() {
        cancellation.throwIfRequested();
    }

    /** A content that no reader can read is marked with the version of all readers. */
    private ReaderVersion readerVersion(ContentInfo info) {
        int version =
                ImportVisitor.isArchive(info) ? -readersVersion : info.version() == 0 ? readersVersion : info.version();
        return new ReaderVersion(info.format(), version, Validator.VERSION);
    }

    /** While an import was interrupted, another file has taken the place of one of its files. */
    static final class ReplacedFileException extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final String path;

        ReplacedFileException(String path) {
            super(path, null, false, false);
            this.path = path;
        }

        @Override
        public String getMessage() {
            return path + " has changed since its import was interrupted. Records imported so far are kept. Import the"
                    + " earlier file again to get the rest.";
        }
    }

    /** Reads the report of the import that is read again, if any, and returns what that one kept as documents. */
    List<ContentInfo> earlierDocuments() {
        Optional<Ledger> earlier = request.reread()
                .map(reread -> ask(StoreApi.READ_IMPORT, new StoreApi.ReadImport(request.owner(), reread.replaced())));
        earlier.ifPresent(ledger -> ledger.files().forEach(line -> earlierFormats.add(line.format())));
        return earlier.map(ledger -> EarlierDocuments.of(ledger, readersVersion))
                .orElse(List.of());
    }

    @Override
    public boolean isLeftOutAsDocuments(String format) {
        return !isRequested()
                && request.without().contains(ObservationKind.DOCUMENT)
                && !earlierFormats.contains(format);
    }

    @Override
    public boolean isRequested() {
        return !request.isAutomatic();
    }
}
