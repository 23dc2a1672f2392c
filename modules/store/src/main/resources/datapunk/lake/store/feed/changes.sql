-- $1: shard; $2: kinds; $3, $4, $5: the watermark; $6: the last generation; $7: limit.
-- Media items appear as photos, in a stream of their own with the ID 1.
(select d.gen, d.stream, d.day,
        coalesce((select i.keys from item_day i where i.shard_key = $1 and i.stream = d.stream and i.day = d.day), 0)
 from day_change d
 where d.shard_key = $1 and (d.gen, d.stream, d.day) > ($3::bigint, $4::bigint, $5::int) and d.gen <= $6
   and d.stream = any (array(select id from stream where shard_key = $1 and kind = any ($2::text[]) and kind <> 'media'))
 order by d.gen, d.stream, d.day
 limit $7::int)
union all
(select d.gen, 1, d.day,
        (select count(*)::int from photo_times(d.day) t, photo p where p.shard_key = $1 and p.stored between t.first and t.last)
 from photo_change d
 where d.shard_key = $1 and 'media' = any ($2) and d.gen between $3 and $6 and (d.gen, 1, d.day) > ($3, $4, $5)
 order by d.gen, d.day
 limit $7)
order by 1, 2, 3
limit $7
