/** Rules for what the web interface requests next. */
@NullMarked
package datapunk.lake.cache.pages;

import org.jspecify.annotations.NullMarked;
