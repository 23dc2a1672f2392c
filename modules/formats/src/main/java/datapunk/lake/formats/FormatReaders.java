package datapunk.lake.formats;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * All readers of the lake. To add a format, add its package and one line with the name of its reader to {@code
 * META-INF/services/datapunk.lake.formats.FormatReader}. The list is a file so that this package does not depend on the
 * readers, which all depend on it.
 */
public final class FormatReaders {
    private static final int MIN_CERTAINTY = 10;
    private final List<FormatReader> all;
    private final List<FormatReader> readers;
    private final Optional<FormatReader> lastResort;

    /** These readers; of two that are equally certain the earlier one is chosen. */
    public FormatReaders(List<FormatReader> readers) {
        this.all = List.copyOf(readers);
        this.readers = all.stream().filter(reader -> !reader.isLastResort()).toList();
        this.lastResort = all.stream().filter(FormatReader::isLastResort).findFirst();
    }

    /** The readers that are part of the lake. */
    public static FormatReaders standard() {
        return new FormatReaders(ServiceLoader.load(FormatReader.class, FormatReaders.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .toList());
    }

    /** The readers, in the order in which they are asked. */
    public List<FormatReader> all() {
        return all;
    }

    /** The reader of this format, if there is one. */
    public Optional<FormatReader> named(String format) {
        return all.stream().filter(reader -> reader.format().equals(format)).findFirst();
    }

    /** Version of all readers together: it grows when a reader is added or understands more. */
    public int version() {
        return all.stream().mapToInt(FormatReader::version).sum();
    }

    /** The version that a reading of this reader is marked with: once it has grown, reading again may tell more. */
    public int version(FormatReader reader) {
        return reader.isLastResort() ? version() : reader.version();
    }

    /** The reader of what nobody else can read, see {@link FormatReader#isLastResort}. */
    public Optional<FormatReader> lastResort() {
        return lastResort;
    }

    /** The last resort for a file on its own, unless that is no document or was meant for another reader. */
    public Optional<FormatReader> findLastResort(ContentHead head) {
        return lastResort.filter(last -> last.isMeantFor(head)
                && wrongExport(head).isEmpty()
                && readers.stream().noneMatch(reader -> reader.isMeantFor(head)));
    }

    /** Whether a file is a table that the lake would propose to read as a bank statement. */
    public boolean mayBeStatement(String path, ContentHead head) {
        return StatementTables.hasTableName(path) && findProposal(head).isPresent();
    }

    Optional<MappedTableReader.TableOutline> findProposal(ContentHead head) {
        return all.stream()
                .filter(MappedTableReader.class::isInstance)
                .flatMap(mapped -> ((MappedTableReader) mapped).outline(head, List.of()).stream())
                .findFirst();
    }

    /** See {@link FormatReader#whatIsMissing}. */
    Optional<String> describeMissing(ContentHead head) {
        return readers.stream()
                // The reader of location tables has advice for any table, so it comes last.
                .sorted(Comparator.comparing(reader -> reader.format().equals("csv")))
                .flatMap(reader -> reader.whatIsMissing(head).stream())
                .findFirst();
    }

    /** See {@link FormatReader#wrongExport}. */
    Optional<String> wrongExport(ContentHead head) {
        return readers.stream()
                .flatMap(reader -> reader.wrongExport(head).stream())
                .findFirst();
    }

    /** The reader that is most certain that it can read this content, if any is; never the last resort. */
    public Optional<FormatReader> find(ContentHead head) {
        Optional<FormatReader> best = Optional.empty();
        int certainty = MIN_CERTAINTY - 1;
        for (FormatReader reader : readers) {
            int c = reader.certainty(head);
            if (c > certainty) {
                best = Optional.of(reader);
                certainty = c;
            }
        }
        return best;
    }

    /**
     * The same, but faster when it is the expected one.
     *
     * @param expected reader of the content before; if it is certain, nobody else is asked
     */
    Optional<FormatReader> find(ContentHead head, Optional<FormatReader> expected) {
        return expected.isPresent() && expected.get().certainty(head) == FormatReader.CERTAIN ? expected : find(head);
    }
}
