/** What the writer and the readers of an account export agree on. */
@NullMarked
package datapunk.lake.model.export;

import org.jspecify.annotations.NullMarked;
