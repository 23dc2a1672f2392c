/** All rows of one account as a whole, in the tables that PostgreSQL's catalogue lists. */
@NullMarked
package datapunk.lake.store.transfer;

import org.jspecify.annotations.NullMarked;
