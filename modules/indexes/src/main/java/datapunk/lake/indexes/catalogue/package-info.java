/** Which indexes the lake expects, which ones the database has, and how to run SQL on them. */
@NullMarked
package datapunk.lake.indexes.catalogue;

import org.jspecify.annotations.NullMarked;
