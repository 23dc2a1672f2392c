/** Searches a text for many words at once. */
@NullMarked
package datapunk.lake.ingest.transform.words;

import org.jspecify.annotations.NullMarked;
