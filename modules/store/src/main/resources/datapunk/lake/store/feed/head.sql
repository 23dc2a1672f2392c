-- $1: shard; $2: kinds; $3, $4, $5: the watermark.
select (select id from lake)::text || '/' || coalesce(g.epoch, 0),
       coalesce(g.gen, 0),
       (select coalesce(sum(greatest(i.keys, 1)), 0)::bigint
        from day_change d
        join stream s on s.shard_key = $1 and s.id = d.stream and s.kind = any ($2::text[]) and s.kind <> 'media'
        left join item_day i on i.shard_key = $1 and i.stream = d.stream and i.day = d.day
        where d.shard_key = $1 and (d.gen, d.stream, d.day) > ($3::bigint, $4::bigint, $5::int))
       + (select count(*)
          from photo_change d
          cross join photo_times(d.day) t
          left join photo p on p.shard_key = $1 and p.stored between t.first and t.last
          where d.shard_key = $1 and 'media' = any ($2) and d.gen >= $3 and (d.gen, 1, d.day) > ($3, $4, $5))
       -- Media items that are not grouped into photos yet.
       + (select count(*)
          from day_change d
          join stream s on s.shard_key = $1 and s.id = d.stream and s.kind = 'media'
          where d.shard_key = $1 and 'media' = any ($2)
            and d.gen > coalesce((select gen from consumer where shard_key = $1 and name = 'photos'), 0)),
       (select coalesce(count(*) || '/' || max(number), '') from correction where shard_key = $1),
       exists (select from import where shard_key = $1 and status = 'running'),
       array(select s.id::int
             from live_device v
             join stream s on s.shard_key = $1 and s.feed = 'live.' || v.id and s.kind = any ($2::text[])
             where v.shard_key = $1 and not v.own),
       coalesce(g.skipped, '{}')
from (select) one
left join generation g on g.shard_key = $1
