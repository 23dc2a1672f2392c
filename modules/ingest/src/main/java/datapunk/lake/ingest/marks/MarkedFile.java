package datapunk.lake.ingest.marks;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.removal.MarkApi;
import datapunk.lake.bus.store.removal.MarkApi.Candidates;
import datapunk.lake.bus.store.removal.MarkApi.ContentRead;
import datapunk.lake.bus.store.removal.MarkApi.Match;
import datapunk.lake.bus.store.removal.MarkApi.Period;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.FilePass;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.RewindableInput;
import datapunk.lake.ingest.transform.Transformer;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.SourceRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Reads one file up to three ways. With each set of earlier options, it finds the records that the user has removed. With
 * the current options, it gives their marks the new IDs and times. Only the last pass stores anything.
 */
final class MarkedFile {
    private static final int BATCH = 100;

    private final MarkStore store;
    private final Transformer transformer;
    private final ContentRead read;
    private final Candidates candidates;
    private final MarkedRecords marked = new MarkedRecords();
    private final List<DeletedLocations> locations = new ArrayList<>();
    private final Map<ReadOptions, EarlierPass> passes = new HashMap<>();

    /** A file that can be read repeatedly. */
    private record Source(FilePass reader, Content file, RewindableInput bytes, boolean countsRows) {}

    MarkedFile(MarkStore store, Transformer transformer, ContentRead read, Candidates candidates) {
        this.store = store;
        this.transformer = transformer;
        this.read = read;
        this.candidates = candidates;
        candidates.marks().forEach(mark -> findPass(mark.options()).seek(mark, read.chatFeed()));
        for (Period period : candidates.periods()) {
            locations.add(new DeletedLocations(
                    period,
                    items -> store.ask(
                            MarkApi.CHECK_PERIODS,
                            new MarkApi.CheckItems(
                                    read.owner(),
                                    period,
                                    items.stream().map(transformer::toItem).toList()))));
            findPass(period.options()).seek(locations.getLast());
        }
        passes.values().removeIf(pass -> !pass.isNeeded());
    }

    private EarlierPass findPass(Map<String, String> options) {
        try {
            return passes.computeIfAbsent(ReadOptions.parse(options), _ -> new EarlierPass(marked));
        } catch (IllegalArgumentException _) {
            // The mark came with an export. No file can have been read here with options that are unknown.
            return new EarlierPass(marked);
        }
    }

    /** Reads the file into the sink, and returns whether marks may have changed. */
    boolean read(FilePass reader, Content file, Sink sink) throws IOException {
        if (passes.isEmpty()) {
            reader.read(file, sink);
            return false;
        }
        var bytes = new RewindableInput(file.bytes());
        try {
            boolean countsRows = passes.keySet().stream()
                    .anyMatch(
                            options -> !options.encoding().equals(file.options().encoding()));
            var source = new Source(reader, file.from(bytes), bytes, countsRows);
            if (!findRecords(source)) {
                throw Fault.user(
                                "encoding-changes-rows",
                                "With this encoding the file has other rows, so what you hid or deleted in it cannot be"
                                        + " found. Use the earlier encoding, or restore those items first.")
                        .exception();
            }
            if (!marked.isEmpty()) {
                transferMarks(source);
            }
            bytes.rewind();
            reader.read(source.file(), new StoringSink(countsRows, sink));
            return !marked.isEmpty();
        } finally {
            bytes.release();
        }
    }

    /** Returns whether the anchors that were found are valid with the current options. */
    private boolean findRecords(Source source) {
        Set<Long> rows = new HashSet<>();
        passes.forEach((options, pass) -> {
            long count = scan(source, options, pass::add);
            if (pass.finish()) {
                rows.add(count);
            }
        });
        return !source.countsRows()
                || rows.isEmpty()
                || rows.equals(Set.of(scan(source, source.file().options(), (_, _) -> {})));
    }

    private void transferMarks(Source source) {
        List<Match> matches = new ArrayList<>();
        scan(source, source.file().options(), (anchor, record) -> {
            if (record instanceof ItemRecord item) {
                marked.relate(anchor, item, candidates.entries())
                        .forEach(
                                (entry, relation) -> matches.add(new Match(entry, relation, transformer.toItem(item))));
            }
            if (matches.size() >= BATCH) {
                store.ask(MarkApi.TRANSFER, new MarkApi.Transfer(read, List.copyOf(matches), Set.of()));
                matches.clear();
            }
        });
        store.ask(MarkApi.TRANSFER, new MarkApi.Transfer(read, matches, marked.listAmbiguous()));
    }

    /** Reads the file without storing anything, and returns the number of its rows. */
    private long scan(Source source, ReadOptions options, BiConsumer<RecordAnchor, SourceRecord> records) {
        var sink = new AnchoredSink(source.countsRows()) {
            @Override
            void accept(RecordAnchor anchor, SourceRecord record) {
                store.throwIfCancelled();
                records.accept(anchor, record);
            }
        };
        source.bytes().restart();
        try {
            source.reader().read(source.file().with(options), sink);
        } catch (IOException _) {
            // The last pass meets the same damage and reports it.
        }
        return sink.rows();
    }

    /** Passes everything on. A removed record that is now rejected leaves no text in the quarantine. */
    private final class StoringSink extends AnchoredSink {
        private final Sink sink;

        StoringSink(boolean countsRows, Sink sink) {
            super(countsRows);
            this.sink = sink;
        }

        @Override
        void accept(RecordAnchor anchor, SourceRecord record) {
            SourceRecord assigned = record;
            for (DeletedLocations period : locations) {
                assigned = period.assign(anchor, assigned);
            }
            sink.record(assigned);
        }

        @Override
        public void reject(String reason, String field, long offset, String fragment) {
            long place = moveTo(offset);
            boolean isRemoved = marked.contains(place) || locations.stream().anyMatch(period -> period.contains(place));
            sink.reject(reason, field, offset, isRemoved ? "" : fragment);
        }

        @Override
        public void count(String name, long count) {
            sink.count(name, count);
        }

        @Override
        public void partial(String why) {
            sink.partial(why);
        }

        @Override
        public void assumed(String sentence) {
            sink.assumed(sentence);
        }
    }
}
