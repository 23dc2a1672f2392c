package datapunk.lake.formats.contacts;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.vobject.RepeatedKeys;
import datapunk.lake.model.Feed;
import datapunk.lake.model.contact.ContactColumn;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the address books that Outlook, Thunderbird and similar programs export as CSV, by the names of the columns. */
public final class ContactsCsvReader implements FormatReader {
    private static final Feed FEED = new Feed("contacts.csv", Feed.Precision.DAY, false);
    /** What Outlook writes for a date that is not set. */
    private static final Pattern NO_DATE = Pattern.compile("0{1,2}[-./]0{1,2}[-./]0{2,4}");
    /** Above a table of places, below a track and the tables of specific programs. */
    private static final int LIKELY = 55;

    @Override
    public String format() {
        return "contacts-csv";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Contacts (CSV)",
                "the CSV export of Outlook, Thunderbird and similar programs",
                "contacts with phone numbers, email addresses, postal addresses, birthdays and notes",
                "");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return Set.of(ReadOptions.Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        List<List<String>> rows = CsvHead.of(head).rows();
        return rows.stream().anyMatch(ContactsCsvReader::isHeader) ? LIKELY : 0;
    }

    private static boolean isHeader(List<String> names) {
        if (names.size() < 3 || names.stream().noneMatch(ContactColumn.LAST_NAME::isMeaningOf)) {
            return false;
        }
        Set<ContactColumn> columns = EnumSet.noneOf(ContactColumn.class);
        names.forEach(name -> columns.add(ContactColumn.of(name)));
        return columns.contains(ContactColumn.FIRST_NAME)
                && columns.contains(ContactColumn.LAST_NAME)
                && (columns.contains(ContactColumn.MAIL) || columns.contains(ContactColumn.PHONE));
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        while (table.nextAsColumns() && !isHeader(table.columns())) {
            sink.count("title_rows");
        }
        List<ContactColumn> columns =
                table.columns().stream().map(ContactColumn::of).toList();
        var keys = new RepeatedKeys();
        while (table.next()) {
            if (table.cells().stream().allMatch(String::isBlank)) {
                continue;
            }
            sink.count("cards");
            var row = new Row(table, columns);
            var person = new Person(row.name());
            var attributes = new AttributesBuilder();
            var used = new HashSet<String>();
            for (int i = 0; i < columns.size(); i++) {
                String label = table.columns().get(i);
                String text = table.get(i).strip();
                if (!text.isEmpty() && !NO_DATE.matcher(text).matches()) {
                    add(person, columns.get(i), text, label, sink);
                    if (!label.isEmpty() && used.add(label)) {
                        attributes.put(label, text);
                    }
                }
            }
            sink.record(person.item(FEED, "", keys, attributes.build(), table.position()));
        }
    }

    private static void add(Person person, ContactColumn column, String text, String label, Sink sink) {
        switch (column) {
            case NICKNAME -> person.addName(text);
            case COMPANY, JOB, NOTES -> person.addLine(text, "");
            case ADDRESS -> person.addLine(text.replace("\r", "").replace("\n", ", "), label);
            case BIRTHDAY -> person.addLine(Birthday.of(text), "Birthday");
            case LINK -> person.addLink(text);
            case MAIL -> {
                sink.count("email");
                person.addMail(text, "");
            }
            case PHONE -> {
                sink.count("tel");
                person.addPhone(text, label);
            }
            default -> {}
        }
    }

    /** The current row of a table. */
    private record Row(CsvTable table, List<ContactColumn> columns) {
        String name() {
            String whole = Stream.of(
                            ContactColumn.FIRST_NAME,
                            ContactColumn.MIDDLE_NAME,
                            ContactColumn.LAST_NAME,
                            ContactColumn.SUFFIX)
                    .map(this::first)
                    .collect(Collectors.joining(" "));
            if (!whole.isBlank()) {
                return Person.withSingleBlanks(whole);
            }
            return Stream.of(
                            ContactColumn.DISPLAY_NAME,
                            ContactColumn.NICKNAME,
                            ContactColumn.COMPANY,
                            ContactColumn.MAIL,
                            ContactColumn.PHONE)
                    .map(this::first)
                    .filter(text -> !text.isEmpty())
                    .findFirst()
                    .orElse("");
        }

        private String first(ContactColumn column) {
            return IntStream.range(0, columns.size())
                    .filter(i -> columns.get(i) == column)
                    .mapToObj(i -> table.get(i).strip())
                    .filter(text -> !text.isEmpty())
                    .findFirst()
                    .orElse("");
        }
    }
}
