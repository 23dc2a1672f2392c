/** Splits a query into words, phrases and filters. Any text is valid unless an operator has a wrong value. */
@NullMarked
package datapunk.lake.search.syntax;

import org.jspecify.annotations.NullMarked;
