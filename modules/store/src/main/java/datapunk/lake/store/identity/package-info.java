/** Keeps different files and emails apart, and finds the copies of a document. */
@NullMarked
package datapunk.lake.store.identity;

import org.jspecify.annotations.NullMarked;
