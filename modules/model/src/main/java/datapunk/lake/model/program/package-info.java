/** How the program was started. */
@NullMarked
package datapunk.lake.model.program;

import org.jspecify.annotations.NullMarked;
