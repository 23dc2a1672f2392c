package datapunk.lake.formats.xlsx;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.MappedTableReader;
import datapunk.lake.formats.ReadOptions.Option;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.StatementOptions.Column;
import datapunk.lake.formats.ZippedDocument;
import datapunk.lake.formats.bank.BankTableReader;
import datapunk.lake.formats.bank.PayPalReader;
import datapunk.lake.formats.bank.RevolutReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.dhatim.fastexcel.reader.Sheet;

/** Reads the sheets of an Excel workbook that are statements, by the rules of the readers for CSV. */
public final class BankWorkbookReader implements MappedTableReader {
    private final BankTableReader banks = new BankTableReader();
    private final List<FormatReader> readers = List.of(new PayPalReader(), new RevolutReader(), banks);

    @Override
    public String format() {
        return "bank-xlsx";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Bank statements (Excel)",
                "online banking, PayPal and Revolut, as .xlsx",
                "every sheet with a statement, read like a CSV table",
                "other sheets; .xls and .ods files");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public Set<Option> options() {
        return EnumSet.complementOf(EnumSet.of(Option.ENCODING));
    }

    @Override
    public int certainty(ContentHead head) {
        return findInSheets(head, sheet -> findReader(sheet, List.of())).isPresent() ? 75 : 0;
    }

    @Override
    public Optional<TableOutline> outline(ContentHead head, List<Column> columns) {
        return findInSheets(head, sheet -> banks.outline(sheet, columns));
    }

    private Optional<FormatReader> findReader(ContentHead sheet, List<Column> columns) {
        return columns.isEmpty()
                ? readers.stream().filter(reader -> reader.certainty(sheet) > 0).findFirst()
                : banks.outline(sheet, columns).map(_ -> banks);
    }

    private static <T> Optional<T> findInSheets(ContentHead head, Function<ContentHead, Optional<T>> find) {
        if (!ZippedDocument.matches(head)) {
            return Optional.empty();
        }
        try (Workbook workbook = Workbook.open(head.upTo(Workbook.MAX_BYTES + 1))) {
            for (Sheet sheet : workbook.sheets()) {
                Optional<T> found = find.apply(workbook.head(sheet));
                if (found.isPresent()) {
                    return found;
                }
            }
            return Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        byte[] bytes = content.bytes().readNBytes(Workbook.MAX_BYTES + 1);
        try (Workbook workbook = Workbook.open(bytes)) {
            // The sheets of one reader become one table, so that equal payments on two of them stay two.
            Map<FormatReader, List<InputStream>> tables = new LinkedHashMap<>();
            for (Sheet sheet : workbook.sheets()) {
                ContentHead head = workbook.head(sheet);
                Optional<FormatReader> reader =
                        findReader(head, content.options().statement().columns());
                if (reader.isPresent()) {
                    sink.count("sheets");
                    InputStream csv = workbook.csv(sheet);
                    csv.skipNBytes(
                            tables.containsKey(reader.get()) ? "\ufeff".getBytes(StandardCharsets.UTF_8).length : 0);
                    tables.computeIfAbsent(reader.get(), _ -> new ArrayList<>()).add(csv);
                } else if (!head.text().isBlank()) {
                    sink.assumed("Sheets without a statement were not read.");
                }
            }
            for (var table : tables.entrySet()) {
                table.getKey()
                        .read(
                                Content.of(new SequenceInputStream(Collections.enumeration(table.getValue())))
                                        .with(content.options()),
                                sink);
            }
            if (tables.isEmpty()) {
                sink.partial("No sheet has the columns of a statement.");
            }
        } catch (IOException e) {
            sink.partial("This office document cannot be read as an Excel workbook: " + e.getMessage()
                    + ". Save it as CSV and import that.");
        }
    }
}
