package datapunk.lake.formats.outlook.mapi;

import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.limit.LimitException;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.io.function.IOSupplier;

/**
 * The value of a property. It is read when it is opened, because an attachment can have any size.
 *
 * @param type one of the constants here, or another type of MS-OXCDATA
 */
public record MapiValue(int type, IOSupplier<InputStream> content) {
    /** An attached message, or an object from another program. */
    public static final int OBJECT = 0x0d;

    /** Text in the code page of its message. */
    public static final int STRING = 0x1e;

    /** Text in UTF-16. */
    public static final int UNICODE = 0x1f;

    /** Marks a list of values of the type in the other bits. */
    public static final int MULTIPLE = 0x1000;

    /** The longest value that is read into memory, such as the text of an email. */
    public static final int MAX_BYTES = 16 << 20;

    /** Returns the width of a number or time, or 0 for the types whose length varies. */
    public static int measure(int type) {
        return switch (type) {
            case 0x0b -> 1;
            case 0x02 -> 2;
            case 0x03, 0x04, 0x0a -> 4;
            case 0x05, 0x06, 0x07, 0x14, 0x40 -> 8;
            default -> 0;
        };
    }

    /** Reads all of it, and pays for that. */
    public Bytes read(ItemBudget budget) throws IOException {
        budget.check();
        byte[] bytes = content.get().readNBytes(MAX_BYTES + 1);
        budget.spend(ItemBudget.OBJECT_BYTES + bytes.length);
        LimitException.require(bytes.length <= MAX_BYTES, "16 MiB for a text in Outlook");
        return new Bytes(bytes);
    }
}
