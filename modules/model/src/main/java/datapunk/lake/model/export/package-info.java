/** What the writers and the readers of an export agree on, and its records as JSON. */
@NullMarked
package datapunk.lake.model.export;

import org.jspecify.annotations.NullMarked;
