/** Reads tables from private copies of SQLite databases, which may be damaged or hostile. */
@NullMarked
package datapunk.lake.formats.sqlite;

import org.jspecify.annotations.NullMarked;
