/** Values as bytes, for temporary files and the tail. */
@NullMarked
package datapunk.lake.model.binary;

import org.jspecify.annotations.NullMarked;
