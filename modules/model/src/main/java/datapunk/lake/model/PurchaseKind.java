package datapunk.lake.model;

/**
 * The two parts of {@link ObservationKind#PURCHASE} that a stored choice can leave out. Users cannot choose them: they
 * keep the effect of the choices that were made while Google's purchases belonged to {@code web}.
 */
public enum PurchaseKind implements SelectableKind {
    /** From Google Play and Google Pay. */
    GOOGLE("google_purchase"),
    /** From any other source. */
    OTHER("other_purchase");

    private final String code;

    PurchaseKind(String code) {
        this.code = code;
    }

    /** The part that has the purchases of a source. */
    public static PurchaseKind of(Feed feed) {
        return feed.name().startsWith("google.") ? GOOGLE : OTHER;
    }

    @Override
    public String code() {
        return code;
    }

    @Override
    public ObservationKind storedKind() {
        return ObservationKind.PURCHASE;
    }
}
