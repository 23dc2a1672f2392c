package datapunk.lake.formats.outlook.pst;

import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.WorkspaceException;
import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.formats.outlook.mapi.Bytes;
import java.io.IOException;

/**
 * The start of a PST.
 *
 * @param width the bytes of an ID or offset: 4 up to Outlook 2002, and 8 since
 * @param size the length that the file should have
 * @param nodeTree the offset of the root page that leads from nodes to blocks
 * @param blockTree the offset of the root page that leads from blocks to offsets
 */
public record PstHeader(int width, long size, long nodeTree, long blockTree, int encoding) {
    private static final int LENGTH = 514;
    private static final int FIRST_WIDE_VERSION = 21;
    private static final int LARGE_PAGE_VERSION = 36;
    private static final int PROTECTED_VERSION = 37;

    /** Whether a file starts like a PST or an OST. */
    public static boolean hasSignature(ContentHead head) {
        return head.byteAt(0) == '!' && head.latin1(4).equals("!BDN");
    }

    /** Whether a file with the signature is the offline copy of a server's mailbox (OST). */
    public static boolean isOfflineCopy(ContentHead head) {
        return head.byteAt(9) == 'O' || head.byteAt(10) == LARGE_PAGE_VERSION;
    }

    /** @throws WorkspaceException if the file cannot be read at all */
    static PstHeader read(SteadyFile file) throws IOException {
        if (file.size() < LENGTH) {
            throw new WorkspaceException(
                    "This Outlook mailbox is truncated within its first bytes. Copy or export it again.");
        }
        var bytes = new Bytes(Bytes.read(file, 0, LENGTH));
        int version = bytes.readShort(10);
        PstHeader header = version < FIRST_WIDE_VERSION
                ? new PstHeader(
                        4,
                        bytes.readNumber(168, 4),
                        bytes.readNumber(188, 4),
                        bytes.readNumber(196, 4),
                        bytes.readByte(461))
                : new PstHeader(
                        8,
                        bytes.readNumber(184, 8),
                        bytes.readNumber(224, 8),
                        bytes.readNumber(240, 8),
                        bytes.readByte(513));
        if (version == PROTECTED_VERSION || header.encoding() >= BlockEncoding.values().length) {
            throw new WorkspaceException("This Outlook mailbox is encrypted with Windows Information Protection. On the"
                    + " computer that made it, change its file ownership to Personal, and export it again.");
        }
        return header;
    }
}
