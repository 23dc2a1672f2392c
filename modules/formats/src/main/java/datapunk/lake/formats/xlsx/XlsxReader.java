package datapunk.lake.formats.xlsx;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.ZippedDocument;
import datapunk.lake.formats.csvtrack.CsvTrackReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.dhatim.fastexcel.reader.Sheet;

/** Reads the sheets of an Excel workbook that are tables of positions, by the rules of {@link CsvTrackReader}. */
public final class XlsxReader implements FormatReader {
    /** The ledger keeps no more than this of a file that was refused. */
    private static final int STORED_HEAD = 4096;

    private final CsvTrackReader tables = new CsvTrackReader();

    @Override
    public String format() {
        return "xlsx";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Location tables (Excel)",
                "Excel, LibreOffice, Numbers and Google Sheets, saved as .xlsx",
                "every sheet with coordinates, read like a CSV table",
                "other sheets; .xls and .ods files");
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return EnumSet.of(ReadOptions.Option.ZONE, ReadOptions.Option.DATE_ORDER);
    }

    @Override
    public int certainty(ContentHead head) {
        if (!ZippedDocument.matches(head)) {
            return 0;
        }
        byte[] bytes = head.upTo(Workbook.MAX_BYTES + 1);
        try (Workbook workbook = Workbook.open(bytes)) {
            for (Sheet sheet : workbook.sheets()) {
                if (tables.certainty(workbook.head(sheet)) > 0) {
                    return 70;
                }
            }
            return 0;
        } catch (Workbook.NoZipException e) {
            // Only the whole file can tell, so a stored head is worth reading again.
            return bytes.length <= STORED_HEAD ? 10 : 0;
        } catch (IOException e) {
            return 0;
        }
    }

    @Override
    public Optional<String> whatIsMissing(ContentHead head) {
        if (!ZippedDocument.matches(head)) {
            return Optional.empty();
        }
        try (Workbook workbook = Workbook.open(head.upTo(Workbook.MAX_BYTES + 1))) {
            Optional<String> missing = Optional.empty();
            for (Sheet sheet : workbook.sheets()) {
                missing = missing.isPresent() ? missing : tables.whatIsMissing(workbook.head(sheet));
            }
            return Optional.of("This Excel workbook has no sheet with coordinates. "
                    + missing.orElse("Found no latitude and longitude columns."));
        } catch (Workbook.NoWorkbookException e) {
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(unreadable(e));
        }
    }

    @Override
    public boolean isMeantFor(ContentHead head) {
        if (!ZippedDocument.matches(head)) {
            return false;
        }
        try (Workbook workbook = Workbook.open(head.upTo(Workbook.MAX_BYTES + 1))) {
            for (Sheet sheet : workbook.sheets()) {
                if (tables.isMeantFor(workbook.head(sheet))) {
                    return true;
                }
            }
            return false;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        byte[] bytes = content.bytes().readNBytes(Workbook.MAX_BYTES + 1);
        try (Workbook workbook = Workbook.open(bytes)) {
            var skipped = new ArrayList<String>();
            for (Sheet sheet : workbook.sheets()) {
                ContentHead head = workbook.head(sheet);
                if (tables.certainty(head) > 0) {
                    sink.count("sheets");
                    tables.read(Content.of(workbook.csv(sheet)).with(content.options()), workbook.dayShift(), sink);
                } else if (!head.text().isBlank()) {
                    skipped.add('"' + sheet.getName() + '"');
                }
            }
            if (!skipped.isEmpty()) {
                sink.assumed("Sheets without latitude and longitude columns were not read: "
                        + String.join(", ", skipped) + ".");
            }
        } catch (IOException e) {
            sink.partial(unreadable(e));
        }
    }

    private static String unreadable(IOException e) {
        return "This office document cannot be read as an Excel workbook: " + e.getMessage()
                + ". If it is a table of coordinates, save it as CSV and import that.";
    }
}
