package datapunk.lake.bus.ingest;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Calls of {@code ingest} about tables that may be bank statements. */
public final class StatementApi {
    /**
     * Reads a table of an import as a statement, and stores nothing. Faults {@code import-unknown}, {@code
     * originals-missing} and {@code option-invalid}.
     */
    public static final Call<PreviewStatement, StatementPreview> PREVIEW =
            new Call<>("ingest.statement.preview", Duration.ofSeconds(30));

    private StatementApi() {}

    /**
     * Asks for a preview.
     *
     * @param path as in the import report
     * @param options read options; without {@code columns}, they are proposed
     */
    public record PreviewStatement(Owner owner, UUID id, String path, Map<String, String> options)
            implements BusMessage {
        public PreviewStatement {
            options = Map.copyOf(options);
        }
    }

    /**
     * The result of reading the table.
     *
     * @param rows its first payments
     * @param notes what the reader assumes
     */
    public record StatementPreview(
            List<PreviewColumn> columns, List<PreviewRow> rows, long payments, long rejected, List<String> notes)
            implements BusMessage {
        public StatementPreview {
            columns = List.copyOf(columns);
            rows = List.copyOf(rows);
            notes = List.copyOf(notes);
        }
    }

    /** One column of the table. Its role is empty if it has none. */
    public record PreviewColumn(String name, String role) {}

    /** One payment. */
    public record PreviewRow(
            String counterparty,
            String purpose,
            String bookedOn,
            String amount,
            String currency,
            String status,
            String account) {}
}
