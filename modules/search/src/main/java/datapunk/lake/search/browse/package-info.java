/** Counts and lists the records of one topic, such as music or films, from the index. */
@NullMarked
package datapunk.lake.search.browse;

import org.jspecify.annotations.NullMarked;
