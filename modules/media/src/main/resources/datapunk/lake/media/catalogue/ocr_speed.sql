-- Adds the time of a page ($2) to a moving average.
update ocr_setting set page_millis = coalesce((9 * page_millis + $2::int) / 10, $2) where shard_key = $1
