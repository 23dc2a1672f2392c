/** What the readers of notes have in common. */
@NullMarked
package datapunk.lake.formats.notes;

import org.jspecify.annotations.NullMarked;
