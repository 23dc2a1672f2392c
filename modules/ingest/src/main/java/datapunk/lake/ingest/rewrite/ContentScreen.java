package datapunk.lake.ingest.rewrite;

import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.removal.RewriteApi;
import datapunk.lake.bus.store.removal.deletion.DeletionApi;
import datapunk.lake.formats.archive.FileEdit;
import datapunk.lake.ingest.transform.Transformer;
import datapunk.lake.ingest.validate.ValidationResult;
import datapunk.lake.ingest.validate.Validator;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.Measurement;
import datapunk.lake.model.Observation;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.export.JsonRecordWriter;
import datapunk.lake.model.export.RecordColumns;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the deleted records in the files of one content, by the rules of an import, and writes the others to a temporary
 * file. Failures are unchecked, because a reader would take an {@link IOException} for damage.
 */
final class ContentScreen implements Closeable {
    private static final int BATCH_RECORDS = 1000;
    private static final int BATCH_CHARACTERS = 4 << 20;

    private record Pending(ScreenedFile file, SourceRecord record, Observation observation) {}

    private final Rules rules;
    private final UUID reading;
    private final Path spool;
    private final FileChannel channel;
    private final Map<Long, String> devices = new HashMap<>();
    private final JsonRecordWriter writer;
    private final List<Pending> pending = new ArrayList<>();
    private final Map<ScreenedFile, FileEdit> edits = new LinkedHashMap<>();
    private @Nullable ScreenedFile current;
    private long currentStart;
    private long characters;

    /**
     * What decides about a record.
     *
     * @param latest see {@link Validator#latestAccepted}
     */
    record Rules(AccountStore store, Transformer transformer, DeletionApi.DeletedPeriods periods, long latest) {}

    ContentScreen(Rules rules, UUID reading, Path folder) throws IOException {
        this.rules = rules;
        this.reading = reading;
        this.spool = Files.createTempFile(folder, "records", "");
        this.channel = FileChannel.open(spool, StandardOpenOption.WRITE);
        this.writer = new JsonRecordWriter(Channels.newOutputStream(channel), new RecordColumns(devices), false);
    }

    /** Adds the next record. The files must follow each other. */
    void add(ScreenedFile file, SourceRecord record) {
        if (!(Validator.validate(record, rules.latest()) instanceof ValidationResult.Accepted)) {
            return;
        }
        pending.add(new Pending(file, record, rules.transformer().toObservation(record, devices)));
        if (record instanceof ItemRecord item) {
            characters += item.texts().body().length() + item.attributes().length();
        }
        if (pending.size() >= BATCH_RECORDS || characters >= BATCH_CHARACTERS) {
            try {
                flush();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void flush() throws IOException {
        RewriteApi.Screened screened = screenItems();
        for (int index = 0; index < pending.size(); index++) {
            Pending one = pending.get(index);
            Observation left = switch (one.observation()) {
                case Item _ -> screened.remaining().get((long) index);
                case Fix fix -> rules.periods().contain(fix.time()) ? null : fix;
                case Measurement measurement -> measurement;
            };
            if (!one.file().equals(current)) {
                endFile();
                current = one.file();
            }
            one.file().add(one.record(), left == null, screened.redacted().contains((long) index));
            if (left != null && !one.file().isMailbox()) {
                writer.write(List.of(left));
            }
        }
        pending.clear();
        characters = 0;
    }

    private RewriteApi.Screened screenItems() {
        List<Item> items = new ArrayList<>();
        for (int index = 0; index < pending.size(); index++) {
            if (pending.get(index).observation() instanceof Item item) {
                items.add(item.withPosition(index));
            }
        }
        AccountStore store = rules.store();
        store.ask(StoreWriteApi.REST, new StoreWriteApi.Rest()); // yields to interactive queries
        return items.isEmpty()
                ? new RewriteApi.Screened(Map.of(), Set.of())
                : store.ask(RewriteApi.SCREEN, new RewriteApi.Screen(store.owner(), reading, items));
    }

    /** The records of an unchanged file are not needed, so the next file overwrites them. */
    private void endFile() throws IOException {
        writer.finish();
        if (current != null && current.isChanged()) {
            edits.put(current, current.toEdit(spool, new FileEdit.Range(currentStart, channel.position())));
            currentStart = channel.position();
        } else {
            channel.truncate(currentStart);
        }
    }

    /** Returns the edits of the files that contain deleted data. */
    Map<ScreenedFile, FileEdit> finish() throws IOException {
        flush();
        endFile();
        if (edits.isEmpty()) {
            Files.delete(spool);
        }
        return edits;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
