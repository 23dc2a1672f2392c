/** What all protocols have in common. */
@NullMarked
package datapunk.lake.connections.source;

import org.jspecify.annotations.NullMarked;
