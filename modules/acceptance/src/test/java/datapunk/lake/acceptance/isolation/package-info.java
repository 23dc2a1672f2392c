/**
 * Proves for every operation of the API, and for events, MQTT and MCP, that accounts are isolated from each other, and
 * that no operation shows a removed item.
 */
@NullMarked
package datapunk.lake.acceptance.isolation;

import org.jspecify.annotations.NullMarked;
