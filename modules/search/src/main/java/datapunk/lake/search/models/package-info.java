/** Choosing, downloading and suggesting embedding models. */
@NullMarked
package datapunk.lake.search.models;

import org.jspecify.annotations.NullMarked;
