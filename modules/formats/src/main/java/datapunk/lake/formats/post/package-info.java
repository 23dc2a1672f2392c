/** Builds the items of posts for the readers of social networks. */
@NullMarked
package datapunk.lake.formats.post;

import org.jspecify.annotations.NullMarked;
