package datapunk.lake.model;

/** The records that an import can leave out, or that can be removed, without any others. */
public sealed interface SelectableKind permits ObservationKind, PlayKind, PurchaseKind {
    /** The name in the database. */
    String code();

    /** The kind under which these records are stored and counted. */
    ObservationKind storedKind();
}
