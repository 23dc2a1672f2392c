/** The indexes that are not PostgreSQL's: the map index, the provenance bitmaps, and the text and vector indexes. */
@NullMarked
package datapunk.lake.indexes.derived;

import org.jspecify.annotations.NullMarked;
