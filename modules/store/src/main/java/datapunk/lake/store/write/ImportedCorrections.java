package datapunk.lake.store.write;

import datapunk.lake.bus.store.export.ExportedEdits;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.NoteSubject;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.timeline.TimelineConsumer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Stores the live devices and corrections of an export, within the caller's transaction. */
final class ImportedCorrections {
    private final Connection connection;
    private final Statements statements;
    private final int shard;
    private final List<String> skipped = new ArrayList<>();

    ImportedCorrections(Connection connection, Owner owner) {
        this.connection = connection;
        this.statements = new Statements(connection, ImportedCorrections.class);
        this.shard = owner.shard();
    }

    /** Returns the corrections that were new. */
    List<Correction> add(ExportedEdits edits, TimelineConsumer timeline) throws SQLException {
        for (ExportedEdits.LiveSource device : edits.devices()) {
            if (statements.returnsRow("exported_device", shard, device.id(), device.name(), device.own())) {
                skipped.add("The export and this account disagree on whether the device " + device.id()
                        + " is yours. The account's setting was kept.");
            }
        }
        for (ExportedEdits.CorrectedTotal total : edits.totals()) {
            statements.update(
                    "exported_total",
                    shard,
                    Stream.of(total.feed(), total.kind()).id(),
                    day(total.start()),
                    total.start(),
                    total.length(),
                    total.device(),
                    total.value());
        }
        List<Correction> added = new ArrayList<>();
        for (ExportedEdits.MadeCorrection made : withoutDeletedNotes(edits.corrections())) {
            if (made.correction() instanceof Correction.Delete(long start, long end)
                    && statements.returnsRow("exported_period_used", shard, made.id(), day(start), day(end - 1))) {
                skipped.add("The period from " + Instant.ofEpochMilli(start) + " to " + Instant.ofEpochMilli(end)
                        + " was deleted in the export, but not here, because this account has records on those days.");
            } else if (timeline.addExported(connection, shard, made)) {
                added.add(made.correction());
            }
        }
        return added;
    }

    /** The exports of older versions have the texts of deleted notes. */
    private static List<ExportedEdits.MadeCorrection> withoutDeletedNotes(List<ExportedEdits.MadeCorrection> all) {
        Set<NoteSubject> deleted = new HashSet<>();
        List<ExportedEdits.MadeCorrection> kept = new ArrayList<>();
        for (ExportedEdits.MadeCorrection made : all.reversed()) {
            if (made.correction() instanceof Correction.SetNote(NoteSubject subject, String text)) {
                if (text.isEmpty()) {
                    deleted.add(subject);
                } else if (deleted.contains(subject)) {
                    continue;
                }
            }
            kept.add(made);
        }
        return kept.reversed();
    }

    private static int day(long millis) {
        return (int) Math.floorDiv(millis, Fix.DAY);
    }

    ExportedEdits.Skipped skipped() {
        return new ExportedEdits.Skipped(List.copyOf(skipped));
    }
}
