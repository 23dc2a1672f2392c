package datapunk.lake.app.cli.options;

/** A command failed; the message is a sentence that says what to do next. */
public class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** A failure with this sentence. */
    public CommandException(String message) {
        super(message);
    }
}
