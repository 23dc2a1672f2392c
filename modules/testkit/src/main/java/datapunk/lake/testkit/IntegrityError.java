package datapunk.lake.testkit;

/** A shared check has found lost or leaked data. {@code ./lake test} never repeats the class, even without a tag. */
public final class IntegrityError extends AssertionError {
    private static final long serialVersionUID = 1;

    private IntegrityError(AssertionError cause) {
        super(cause.getMessage(), cause);
    }

    /** Runs assertions, and marks their failure. */
    public static void check(Runnable assertions) {
        try {
            assertions.run();
        } catch (AssertionError e) {
            throw new IntegrityError(e);
        }
    }
}
