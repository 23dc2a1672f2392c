package datapunk.lake.formats.outlook.pst;

import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.formats.outlook.mapi.Bytes;
import datapunk.lake.formats.outlook.mapi.DamageException;
import java.util.Optional;

/**
 * The start of a PST.
 *
 * @param width the bytes of an ID or offset: 4 up to Outlook 2002, and 8 since
 * @param size the length that the file should have
 * @param nodeTree the offset of the root page that leads from nodes to blocks
 * @param blockTree the offset of the root page that leads from blocks to offsets
 */
public record PstHeader(int width, long size, long nodeTree, long blockTree, BlockEncoding encoding) {
    private static final int LENGTH = 514;
    private static final int FIRST_WIDE_VERSION = 21;
    private static final int LARGE_PAGE_VERSION = 36;
    private static final int PROTECTED_VERSION = 37;

    /** Whether a file starts like a PST or an OST. */
    public static boolean hasSignature(ContentHead head) {
        return head.byteAt(0) == '!' && head.latin1(4).equals("!BDN");
    }

    /** For a file with the signature: why it cannot be read at all, in sentences for the user. */
    public static Optional<String> findObstacle(ContentHead head) {
        int version = head.byteAt(10);
        if (head.byteAt(9) == 'O' || version == LARGE_PAGE_VERSION) {
            return Optional.of(
                    "This is Outlook's offline copy of a mailbox (OST), which may hold only recent emails and cannot be"
                            + " imported. Export a PST instead: in Outlook, choose File, Open & Export, Import/Export, Export to a file.");
        }
        byte[] header = head.upTo(LENGTH);
        if (header.length < LENGTH) {
            return Optional.of("This Outlook mailbox is truncated within its first bytes. Copy or export it again.");
        }
        if (version == PROTECTED_VERSION
                || BlockEncoding.find(header[locateEncoding(version)]).isEmpty()) {
            return Optional.of("This Outlook mailbox is encrypted with Windows Information Protection. On the"
                    + " computer that made it, change its file ownership to Personal, and export it again.");
        }
        return Optional.empty();
    }

    private static int locateEncoding(int version) {
        return version < FIRST_WIDE_VERSION ? 461 : 513;
    }

    static PstHeader read(SteadyFile file) throws DamageException {
        var bytes = new Bytes(Bytes.read(file, 0, LENGTH));
        int version = bytes.readByte(10);
        BlockEncoding encoding = BlockEncoding.find(bytes.readByte(locateEncoding(version)))
                .orElseThrow(() -> new DamageException("its encoding is unknown"));
        return version < FIRST_WIDE_VERSION
                ? new PstHeader(
                        4, bytes.readNumber(168, 4), bytes.readNumber(188, 4), bytes.readNumber(196, 4), encoding)
                : new PstHeader(
                        8, bytes.readNumber(184, 8), bytes.readNumber(224, 8), bytes.readNumber(240, 8), encoding);
    }
}
