package datapunk.lake.app.cli.options;

/** An argument is malformed, or arguments conflict. The command exits with 2. */
public final class UsageException extends CommandException {
    private static final long serialVersionUID = 1;

    /** A usage error with a message that quotes the value and says what is expected. */
    public UsageException(String message) {
        super(message);
    }
}
