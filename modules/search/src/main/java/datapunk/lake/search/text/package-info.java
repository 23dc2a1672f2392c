/** Splits text into words, stems them and finds them again for snippets. */
@NullMarked
package datapunk.lake.search.text;

import org.jspecify.annotations.NullMarked;
