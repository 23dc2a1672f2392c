/** The sums and places of expenses, as the routes for spending return them. */
@NullMarked
package datapunk.lake.search.expense;

import org.jspecify.annotations.NullMarked;
