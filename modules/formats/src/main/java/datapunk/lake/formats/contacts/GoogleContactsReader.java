package datapunk.lake.formats.contacts;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import java.io.IOException;
import java.util.Set;

/**
 * Reads the table of people that Google Contacts exports, with the columns of before and after 2024. Several phone
 * numbers are in columns with a number, {@code Phone 1 - Value}, or in one cell with {@code :::} between them.
 */
public final class GoogleContactsReader implements FormatReader {
    @Override
    public String format() {
        return "google-contacts-csv";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google Contacts (CSV)",
                "contacts.google.com, “Export”, “Google CSV”",
                "contacts with phone numbers, email addresses, postal addresses, birthdays and notes",
                "");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    /** Version 2 skips empty rows. */
    @Override
    public int version() {
        return 2;
    }

    @Override
    public int oldestCorrectVersion() {
        return 2;
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return Set.of(ReadOptions.Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        CsvHead table = CsvHead.of(head);
        boolean named = table.has("Given Name") || table.has("First Name");
        boolean google = table.has("E-mail 1 - Value")
                || table.has("Phone 1 - Value")
                || table.has("Phonetic First Name", "File As")
                || table.has("Yomi Name", "Group Membership");
        return named && google ? CERTAIN : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        table.nextAsColumns();
        var rows = new ContactRows(table, sink);
        while (table.next()) {
            if (!table.cells().stream().allMatch(String::isBlank)) {
                sink.count("cards");
                rows.person();
            }
        }
    }
}
