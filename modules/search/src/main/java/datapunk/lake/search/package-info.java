/** Full-text and vector search over everything in the lake. */
@NullMarked
package datapunk.lake.search;

import org.jspecify.annotations.NullMarked;
