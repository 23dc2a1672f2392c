/** Lists payments and adds them up by month and currency, from the database. */
@NullMarked
package datapunk.lake.search.payment;

import org.jspecify.annotations.NullMarked;
