/** Reads what emails and documents without markup say about a purchase. */
@NullMarked
package datapunk.lake.search.receipt;

import org.jspecify.annotations.NullMarked;
