/** Stores the titles and dates that the user gives to documents. */
@NullMarked
package datapunk.lake.store.document;

import org.jspecify.annotations.NullMarked;
