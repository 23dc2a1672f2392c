package datapunk.lake.store.document;

import datapunk.lake.bus.store.correction.CorrectionJson;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.DateDocument;
import datapunk.lake.model.correction.Correction.DocumentEdit;
import datapunk.lake.model.correction.Correction.DocumentTarget;
import datapunk.lake.model.correction.Correction.NameDocument;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Ties corrections to their documents, within the caller's transaction.
 *
 * <p>Nothing is derived from them: queries apply them with the SQL function {@code document_edit}. Only the search index
 * has to be told which items have changed.
 */
public final class DocumentEdits {
    private final Statements statements;
    private final int shard;

    /** Works on the corrections of one account. */
    public DocumentEdits(Connection connection, int shard) {
        this.statements = new Statements(connection, DocumentEdits.class);
        this.shard = shard;
    }

    /** Returns the same corrections, with the stored ID and the content of each document; fault {@code document-unknown}. */
    public List<Correction> resolve(List<Correction> corrections) throws SQLException {
        List<Correction> resolved = new ArrayList<>();
        for (Correction correction : corrections) {
            resolved.add(
                    switch (correction) {
                        case NameDocument edit -> new NameDocument(find(edit), edit.name());
                        case DateDocument edit -> new DateDocument(find(edit), edit.date());
                        default -> correction;
                    });
        }
        return resolved;
    }

    /** Puts the documents of corrections that were added or undone into the change feed. */
    public void follow(List<Correction> corrections, long generation) throws SQLException {
        markChanged(
                corrections.stream()
                        .filter(DocumentEdit.class::isInstance)
                        .map(edit -> CorrectionJson.of(edit).encode())
                        .toList(),
                generation);
    }

    /** Deletes the corrections of the documents of some entries that are marked as deleted. Their copies lose them too. */
    public void delete(String[] entries, long generation) throws SQLException {
        markChanged(statements.queryList("delete", String.class, shard, entries), generation);
    }

    private DocumentTarget find(DocumentEdit edit) throws SQLException {
        return statements
                .query("anchor", shard, edit.document().id())
                .first(row -> new DocumentTarget(row.getString(1), Optional.ofNullable(row.getObject(2, UUID.class))))
                .orElseThrow(FeedApi.DOCUMENT_UNKNOWN::exception);
    }

    private void markChanged(List<String> corrections, long generation) throws SQLException {
        if (!corrections.isEmpty()) {
            statements.update("changed", shard, generation, corrections.toArray(String[]::new));
        }
    }
}
