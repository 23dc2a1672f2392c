-- Like gallery_days without a filter. A day can occur several times.
select counts from photo_count where shard_key = $1
union all
select int4send(local_day) || int4send(count(*)::int) from shown where day is null group by local_day
