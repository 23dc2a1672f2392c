package datapunk.lake.web.download;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.model.Observation;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.export.RecordColumns;
import datapunk.lake.model.export.RecordWriter;
import datapunk.lake.web.export.RecordFormat;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The records of an account in a period. Blocks; for one virtual thread. */
final class RecordSource {
    private final Bus bus;
    private final ExportProgress progress;
    private final Period period;
    private final Predicate<Observation> filter;
    private final UnaryOperator<Observation> change;
    private final ExportApi.Contents contents;

    RecordSource(Bus bus, ExportProgress progress, Period period, Predicate<Observation> filter) {
        this(bus, progress, period, filter, UnaryOperator.identity());
    }

    /** The same, where {@code change} returns what is written of a record. */
    RecordSource(
            Bus bus,
            ExportProgress progress,
            Period period,
            Predicate<Observation> filter,
            UnaryOperator<Observation> change) {
        this.change = change;
        this.filter = filter;
        this.bus = bus;
        this.progress = progress;
        this.period = period;
        this.contents = bus.ask(ExportApi.DESCRIBE, new ExportApi.Describe(progress.owner(), period))
                .await();
    }

    /** The number of stored versions on the days of the period, which is at least what an export has. */
    long count(Predicate<ExportApi.StreamSize> wanted) {
        return streams(wanted).stream().mapToLong(ExportApi.StreamSize::records).sum();
    }

    private List<ExportApi.StreamSize> streams(Predicate<ExportApi.StreamSize> wanted) {
        return contents.streams().stream().filter(wanted).toList();
    }

    /** Writes a whole file, and returns the number of its records. */
    long write(
            Predicate<ExportApi.StreamSize> wanted,
            Set<ObservationKind> kinds,
            Function<ExportApi.StreamSize, ExportApi.Versions> choice,
            RecordFormat format,
            OutputStream out)
            throws IOException {
        RecordWriter writer = format.open(out, kinds, new RecordColumns(contents.devices()));
        long written = 0;
        for (ExportApi.StreamSize stream : streams(wanted)) {
            ExportApi.Versions versions = choice.apply(stream);
            List<Observation> page = read(stream, versions, Optional.empty()).await();
            while (!page.isEmpty()) {
                Future<List<Observation>> next = read(stream, versions, Optional.of(page.getLast()));
                List<Observation> selected =
                        page.stream().filter(filter).map(change).toList();
                if (!selected.isEmpty()) {
                    writer.write(selected);
                }
                written += selected.size();
                progress.addRecords(selected.size());
                page = next.await();
            }
        }
        writer.finish();
        return written;
    }

    private Future<List<Observation>> read(
            ExportApi.StreamSize stream, ExportApi.Versions versions, Optional<Observation> after) {
        return bus.ask(
                        ExportApi.READ_RECORDS,
                        new ExportApi.ReadRecords(progress.owner(), stream, period, versions, after))
                .map(ExportApi.Records::records);
    }
}
