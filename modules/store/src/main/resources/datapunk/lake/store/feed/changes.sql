-- $1: shard; $2: kinds; $3, $4, $5: the watermark; $6: the last generation; $7: limit.
select d.gen, d.stream, d.day,
       coalesce((select i.keys from item_day i where i.shard_key = $1 and i.stream = d.stream and i.day = d.day), 0)
from day_change d
where d.shard_key = $1 and (d.gen, d.stream, d.day) > ($3::bigint, $4::bigint, $5::int) and d.gen <= $6
  and d.stream = any (array(select id from stream where shard_key = $1 and kind = any ($2::text[])))
order by d.gen, d.stream, d.day
limit $7::int
