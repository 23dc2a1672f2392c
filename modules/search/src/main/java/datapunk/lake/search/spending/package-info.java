/** Derives spending from payments: transfers, refunds, places and receipts. None of it is stored. */
@NullMarked
package datapunk.lake.search.spending;

import org.jspecify.annotations.NullMarked;
