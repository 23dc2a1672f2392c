package datapunk.lake.servers;

import java.util.Optional;

/** A private server could not be found, started or supervised; the message is a sentence for people. */
public final class ServerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String mend;

    ServerException(String sentence) {
        this(sentence, "");
    }

    ServerException(String sentence, String mend) {
        super(mend.isEmpty() ? sentence : sentence + " Fix it with: " + mend);
        this.mend = mend;
    }

    ServerException(String sentence, Throwable cause) {
        super(sentence, cause);
        this.mend = "";
    }

    /** The shell command that fixes it, if there is one. */
    public Optional<String> mend() {
        return mend.isEmpty() ? Optional.empty() : Optional.of(mend);
    }
}
