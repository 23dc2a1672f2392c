/** Keeps the second factor of each account, whose secret needs the same encryption as those of connections. */
@NullMarked
package datapunk.lake.connections.secondfactor;

import org.jspecify.annotations.NullMarked;
