/** Traces the death of the process to the file or email that was being read, and keeps it from being read again. */
@NullMarked
package datapunk.lake.formats.crash;

import org.jspecify.annotations.NullMarked;
