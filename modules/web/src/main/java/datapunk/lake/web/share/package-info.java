/** The routes of share links: those of their owner, and the few that a visitor may call. */
@NullMarked
package datapunk.lake.web.share;

import org.jspecify.annotations.NullMarked;
