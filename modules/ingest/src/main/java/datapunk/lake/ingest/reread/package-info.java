/** Finds what today's readers and rules would store differently, and corrects it in the background. */
@NullMarked
package datapunk.lake.ingest.reread;

import org.jspecify.annotations.NullMarked;
