package datapunk.lake.testkit.outlook;

import java.io.ByteArrayOutputStream;

/** Compresses RTF after MS-OXRTFCP, without a checksum and without using the text that the ring starts with. */
public final class RtfCompressor {
    private static final int RING_BYTES = 4096;
    private static final int RING_START = 207;
    private static final int MAX_MATCH = 17;

    private RtfCompressor() {}

    /** Returns the value of the property that holds this RTF. */
    public static byte[] compress(byte[] rtf) {
        var packed = new ByteArrayOutputStream();
        packed.writeBytes(TnefWriter.join(new byte[8], new byte[] {'L', 'Z', 'F', 'u'}, new byte[4]));
        int[] lastOfPair = new int[1 << 16];
        int at = 0;
        while (at < rtf.length) {
            var tokens = new ByteArrayOutputStream();
            int control = 0;
            for (int bit = 0; bit < Byte.SIZE && at < rtf.length; bit++) {
                int pair = (rtf[at] & 0xff) << 8 | (rtf[Math.min(at + 1, rtf.length - 1)] & 0xff);
                int earlier = lastOfPair[pair];
                lastOfPair[pair] = at;
                int length = earlier < at && at - earlier < RING_BYTES - MAX_MATCH ? measureMatch(rtf, earlier, at) : 0;
                if (length < 2) {
                    tokens.write(rtf[at++]);
                } else {
                    int reference = (RING_START + earlier) % RING_BYTES << 4 | (length - 2);
                    tokens.write(reference >> 8);
                    tokens.write(reference);
                    control |= 1 << bit;
                    at += length;
                }
            }
            packed.write(control);
            packed.writeBytes(tokens.toByteArray());
        }
        return packed.toByteArray();
    }

    private static int measureMatch(byte[] rtf, int earlier, int at) {
        int length = 0;
        while (length < MAX_MATCH && at + length < rtf.length && rtf[earlier + length] == rtf[at + length]) {
            length++;
        }
        return length;
    }
}
