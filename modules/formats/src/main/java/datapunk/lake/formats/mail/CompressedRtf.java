package datapunk.lake.formats.mail;

import datapunk.lake.formats.limit.ItemBudget;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Expands the RTF in which Outlook keeps the text of an email, after MS-OXRTFCP.
 *
 * <p>Each control byte says, from its lowest bit on, whether the next eight tokens are literal bytes or references. A
 * reference has an offset of 12 bits into a ring of the last 4,096 bytes, and a length of 4 bits, to which 2 is added.
 * The ring starts with common RTF, so the reference {@code 00 04} gives its first six bytes, which begin every file.
 */
public final class CompressedRtf {
    private static final int HEADER_BYTES = 16;
    private static final int UNCOMPRESSED = 0x414c454d;
    private static final int RING_BYTES = 4096;

    /** What a byte of text costs the budget, because the parser of RTF copies it several times. */
    private static final int TEXT_COST = 4;

    /** The same for a byte that begins a command or a group, each of which becomes an object. */
    private static final int COMMAND_COST = 48;

    private static final byte[] RING_START = ("{\\rtf1\\ansi\\mac\\deff0\\deftab720{\\fonttbl;}{\\f0\\fnil \\froman"
                    + " \\fswiss \\fmodern \\fscript \\fdecor MS Sans SerifSymbolArialTimes New RomanCourier"
                    + "{\\colortbl\\red0\\green0\\blue0\r\n\\par \\pard\\plain\\f0\\fs20\\b\\i\\u\\tab\\tx")
            .getBytes(StandardCharsets.US_ASCII);

    private final byte[] ring = Arrays.copyOf(RING_START, RING_BYTES);
    private final ByteArrayOutputStream expanded = new ByteArrayOutputStream();
    private int next = RING_START.length;

    private final ItemBudget budget;

    private CompressedRtf(ItemBudget budget) {
        this.budget = budget;
    }

    /** Returns as much as can be read, or only its beginning if the budget is exceeded afterwards. */
    public static byte[] expand(byte[] packed, ItemBudget budget) {
        if (packed.length < HEADER_BYTES) {
            return new byte[0];
        }
        var rtf = new CompressedRtf(budget);
        ByteBuffer in = ByteBuffer.wrap(packed).position(HEADER_BYTES);
        if (Integer.reverseBytes(in.getInt(8)) == UNCOMPRESSED) {
            while (in.hasRemaining() && !budget.isExceeded()) {
                rtf.write(in.get());
            }
        } else {
            rtf.readTokens(in);
        }
        return rtf.expanded.toByteArray();
    }

    private void readTokens(ByteBuffer in) {
        while (in.hasRemaining() && !budget.isExceeded()) {
            int control = in.get();
            for (int bit = 0; bit < Byte.SIZE && in.hasRemaining(); bit++) {
                if (((control >> bit) & 1) == 0) {
                    write(in.get());
                } else if (in.remaining() < 2 || !copy(in.getChar())) {
                    return;
                }
            }
        }
    }

    /** Returns false at the end, which is marked by a reference to the place that would be written next. */
    private boolean copy(int reference) {
        int offset = reference >> 4;
        if (offset == next) {
            return false;
        }
        for (int i = 0; i < (reference & 15) + 2; i++) {
            write(ring[(offset + i) % RING_BYTES]);
        }
        return true;
    }

    private void write(byte value) {
        budget.trySpend(value == '\\' || value == '{' || value == '}' || value == '\t' ? COMMAND_COST : TEXT_COST);
        expanded.write(value);
        ring[next] = value;
        next = (next + 1) % RING_BYTES;
    }
}
