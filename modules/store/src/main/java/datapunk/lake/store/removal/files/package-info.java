/** The imported files that contain deleted data. */
@NullMarked
package datapunk.lake.store.removal.files;

import org.jspecify.annotations.NullMarked;
