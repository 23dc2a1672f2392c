/** Point-in-time recovery with pgBackRest. */
@NullMarked
package datapunk.lake.recovery;

import org.jspecify.annotations.NullMarked;
