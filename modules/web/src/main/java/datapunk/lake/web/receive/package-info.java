/** Receives what phones, trackers and programs send over HTTP. */
@NullMarked
package datapunk.lake.web.receive;

import org.jspecify.annotations.NullMarked;
