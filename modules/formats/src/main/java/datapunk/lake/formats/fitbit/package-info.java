/** Reads the JSON files of a Fitbit export and their CSV copies. */
@NullMarked
package datapunk.lake.formats.fitbit;

import org.jspecify.annotations.NullMarked;
