/** The protocols of phones and trackers: a message in, records and a reply out. */
@NullMarked
package datapunk.lake.formats.live;

import org.jspecify.annotations.NullMarked;
