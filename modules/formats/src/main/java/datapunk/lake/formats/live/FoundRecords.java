package datapunk.lake.formats.live;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.model.SourceRecord;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps what a reader finds in a small content. */
final class FoundRecords implements Sink {
    private final List<SourceRecord> records = new ArrayList<>();
    private final List<String> reasons = new ArrayList<>();

    /** Runs a reader of files over bytes in memory. */
    static void read(FormatReader reader, byte[] bytes, Sink sink) {
        try {
            reader.read(Content.of(new ByteArrayInputStream(bytes)), sink);
        } catch (IOException e) {
            sink.partial("The content could not be read completely.");
        }
    }

    List<SourceRecord> records() {
        return records;
    }

    Optional<String> firstReason() {
        return reasons.stream().findFirst();
    }

    @Override
    public void record(SourceRecord record) {
        records.add(record);
    }

    @Override
    public void count(String name, long count) {}

    @Override
    public void reject(String reason, String field, long position, String fragment) {
        reasons.add(reason);
    }

    @Override
    public void partial(String why) {
        reasons.add("message-damaged");
    }
}
