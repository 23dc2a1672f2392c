package datapunk.lake.web.upload;

import datapunk.lake.bus.Fault;

/** The sender used an offset that is not the end of what has arrived. */
final class UploadOffsetException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final long offset;

    UploadOffsetException(long here) {
        super("offset " + here, null, false, false);
        this.offset = here;
    }

    /** Number of bytes that have arrived. */
    long offset() {
        return offset;
    }

    Fault fault() {
        return Fault.user(
                "upload-offset", "This upload is at byte " + offset + ". Resume from there (offset=" + offset + ").");
    }
}
