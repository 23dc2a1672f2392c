-- Later uploads follow the choice about originals, and a repeated deletion finds its zone when no position is left.
update correction
set value = value || jsonb_strip_nulls(jsonb_build_object('originals', ?::text, 'zone', ?::text))
where shard_key = ? and id = ?
