/** The Lucene index of each account, and how it follows the database. */
@NullMarked
package datapunk.lake.search.index;

import org.jspecify.annotations.NullMarked;
