/** Decides which names, addresses and numbers are one person, and counts that person's records. */
@NullMarked
package datapunk.lake.search.people;

import org.jspecify.annotations.NullMarked;
