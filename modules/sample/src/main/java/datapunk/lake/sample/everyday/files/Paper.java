package datapunk.lake.sample.everyday.files;

import datapunk.lake.sample.life.LifeGenerator;
import java.time.Instant;
import java.time.LocalDate;

/**
 * A ticket or an invoice.
 *
 * @param isAttached whether it is attached to the mail of the same second; if not, it is a file in Drive
 */
public record Paper(long second, String name, String text, boolean isAttached) {
    /** Makes PDFs. */
    @FunctionalInterface
    public interface Printer {
        /** Returns a PDF of one page. */
        byte[] print(LocalDate created, String text);
    }

    /** Returns it as a PDF. */
    public byte[] print(Printer printer) {
        return printer.print(LocalDate.ofInstant(Instant.ofEpochSecond(second), LifeGenerator.ZONE), text);
    }
}
