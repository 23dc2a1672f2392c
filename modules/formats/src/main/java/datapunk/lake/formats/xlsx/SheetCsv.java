package datapunk.lake.formats.xlsx;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.jspecify.annotations.Nullable;

/** The rows of a sheet as CSV in UTF-8, with the values of formulas, and with dates in ISO 8601. */
final class SheetCsv extends InputStream {
    /** Parts of a number format that are shown as they are, or name a colour or a locale. */
    private static final Pattern LITERALS =
            Pattern.compile("\"[^\"]*\"|\\\\.|[_*].|\\[(?![hms]++])[^]]{0,255}+]|general");

    private static final String DAMAGED = "a sheet is damaged or has cells of an unsupported type";

    private enum Shown {
        NUMBER,
        DATE,
        TIME
    }

    private final Stream<Row> stream;
    private final Iterator<Row> rows;
    private final Map<String, Shown> formats = new HashMap<>();
    private byte[] line = "\ufeff".getBytes(StandardCharsets.UTF_8);
    private int position;
    private int width = 2;

    SheetCsv(Sheet sheet) throws IOException {
        this.stream = Workbook.explained("a sheet is damaged", sheet::openStream);
        this.rows = stream.iterator();
    }

    @Override
    public int read() throws IOException {
        return more() ? line[position++] & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        if (!more()) {
            return -1;
        }
        int n = Math.min(length, line.length - position);
        System.arraycopy(line, position, bytes, from, n);
        position += n;
        return n;
    }

    private boolean more() throws IOException {
        while (position == line.length && Workbook.explained(DAMAGED, rows::hasNext)) {
            line = Workbook.explained(DAMAGED, () -> line(rows.next())).getBytes(StandardCharsets.UTF_8);
            position = 0;
        }
        return position < line.length;
    }

    private String line(Row row) {
        var text = new StringBuilder();
        boolean any = false;
        width = Math.max(width, row.getCellCount());
        for (int i = 0; i < width; i++) {
            String value = i < row.getCellCount() ? value(row.getCell(i)) : "";
            any |= !value.isEmpty();
            text.append(i == 0 ? "" : ",").append(value);
        }
        return any ? text.append('\n').toString() : "";
    }

    private String value(@Nullable Cell cell) {
        if (cell == null || cell.getValue() == null) {
            return "";
        }
        if (!(cell.getValue() instanceof BigDecimal exact)) {
            return cell.getText().isEmpty() ? "" : '"' + cell.getText().replace("\"", "\"\"") + '"';
        }
        double number = exact.doubleValue();
        if (!Double.isFinite(number)) {
            return "";
        }
        Shown shown = number < 0 || number > 2_958_465 ? Shown.NUMBER : shown(cell);
        if (shown == Shown.NUMBER) {
            return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
        }
        LocalDateTime time = cell.asDate();
        if (number < 1) {
            return DateTimeFormatter.ISO_LOCAL_TIME.format(time);
        }
        return (shown == Shown.DATE && number % 1 == 0
                        ? DateTimeFormatter.ISO_LOCAL_DATE
                        : DateTimeFormatter.ISO_LOCAL_DATE_TIME)
                .format(time);
    }

    private Shown shown(Cell cell) {
        String format = cell.getDataFormatString();
        if (format == null) {
            // The built-in formats of East Asian locales have only a number.
            int id = cell.getDataFormatId() == null ? 0 : cell.getDataFormatId();
            return id >= 32 && id <= 35
                    ? Shown.TIME
                    : (id >= 27 && id <= 36) || (id >= 50 && id <= 58) ? Shown.DATE : Shown.NUMBER;
        }
        return formats.computeIfAbsent(format, _ -> {
            String fields = LITERALS.matcher(format.toLowerCase(Locale.ROOT)).replaceAll("");
            if (fields.contains("[")) {
                return Shown.NUMBER;
            }
            return fields.contains("h") || fields.contains("s")
                    ? Shown.TIME
                    : fields.contains("d") || fields.contains("y") ? Shown.DATE : Shown.NUMBER;
        });
    }

    @Override
    public void close() {
        stream.close();
    }
}
