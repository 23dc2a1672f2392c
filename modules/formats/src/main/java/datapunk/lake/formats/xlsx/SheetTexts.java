package datapunk.lake.formats.xlsx;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.dhatim.fastexcel.reader.Sheet;

/** Reads all cells of a workbook, for search. */
public final class SheetTexts {
    /** The size of the largest workbook that is read. */
    public static final int MAX_BYTES = Workbook.MAX_BYTES;

    private SheetTexts() {}

    /** Returns each sheet as CSV, followed by a form feed. It stops once the text has {@code limit} bytes. */
    public static String read(byte[] file, int limit) throws IOException {
        var text = new ByteArrayOutputStream();
        try (Workbook workbook = Workbook.open(file)) {
            for (Sheet sheet : workbook.sheets()) {
                try (InputStream csv = workbook.csv(sheet)) {
                    text.writeBytes(csv.readNBytes(Math.max(0, limit - text.size())));
                    text.write('\f');
                }
            }
        }
        return text.toString(StandardCharsets.UTF_8);
    }
}
