/** The uploaded files that a lake keeps. */
@NullMarked
package datapunk.lake.objects.originals;

import org.jspecify.annotations.NullMarked;
