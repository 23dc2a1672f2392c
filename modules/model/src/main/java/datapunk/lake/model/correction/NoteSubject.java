package datapunk.lake.model.correction;

import java.time.LocalDate;

/** What a note is attached to. Derived places and trips have no stable id, so a position or dates identify them. */
public sealed interface NoteSubject {

    /** A local day. */
    record Day(LocalDate date) implements NoteSubject {}

    /** The place at or near a position, in 1e-7 degrees. */
    record Place(int lon, int lat) implements NoteSubject {}

    /** The trip on these local days, both inclusive. */
    record Trip(LocalDate firstDay, LocalDate lastDay) implements NoteSubject {}
}
