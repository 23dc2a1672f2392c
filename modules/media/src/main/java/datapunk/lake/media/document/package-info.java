/** Lists documents and attachments, extracts their text and renders their pages. */
@NullMarked
package datapunk.lake.media.document;

import org.jspecify.annotations.NullMarked;
