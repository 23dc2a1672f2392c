package datapunk.lake.ingest.job;

import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.Texts;
import datapunk.lake.model.kind.BankStatements;
import datapunk.lake.model.kind.ForeignParts;
import datapunk.lake.model.kind.KindGroup;

/** Keeps the bank statements in other records out of an import without money. */
final class UnwantedStatements {
    private UnwantedStatements() {}

    /** Whether a record is a document with a statement. The text of a PDF is not known yet; {@code media} checks it. */
    static boolean include(SourceRecord record) {
        return record instanceof ItemRecord item
                && item.kind() == ObservationKind.DOCUMENT
                && (item.attributes().contains('"' + BankStatements.ATTRIBUTE + "\":")
                        || BankStatements.occurIn(item.texts().body()));
    }

    /** Returns a note, email or the like without the statement in its text. Its key stays. */
    static SourceRecord removeFrom(SourceRecord record) {
        if (!(record instanceof ItemRecord item)) {
            return record;
        }
        Texts texts = ForeignParts.remove(KindGroup.MONEY, item.kind(), item.texts(), false);
        return new ItemRecord(
                item.feed(),
                item.kind(),
                item.span(),
                item.shape(),
                item.key(),
                texts,
                item.attributes(),
                item.parent(),
                item.position());
    }
}
