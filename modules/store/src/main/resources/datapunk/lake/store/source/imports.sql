-- Each stream that has records, and the UTC day on which its last day up to $2 was last imported. An older export does not
-- have that day, so it does not count. Nor does sample data, and files that were read again keep the day of their import.
with recursive reread (id, original) as (
    select id, replaces from import where shard_key = $1 and replaces is not null
    union all
    select r.id, i.replaces from reread r join import i on i.shard_key = $1 and i.id = r.original
    where i.replaces is not null
), first_import as (
    select r.id, o.finished
    from reread r join import o on o.shard_key = $1 and o.id = r.original and o.replaces is null
)
select s.feed,
       (select (max(coalesce(o.finished, i.finished)) at time zone 'UTC')::date
        from import i
        left join first_import o on o.id = i.id
        where i.shard_key = $1 and not i.sample and i.status <> 'undone'
          and i.id in (select f.import_id
                       from support p
                       join import_file f on f.shard_key = $1 and f.reading_id = p.reading_id
                       where p.shard_key = $1 and p.stream = s.id
                         and p.day = (select max(day) from support where shard_key = $1 and stream = s.id and day <= $2))
       ) as imported
from stream s
where s.shard_key = $1
  and (exists (select from item_day where shard_key = $1 and stream = s.id and keys > 0)
       or exists (select from series where shard_key = $1 and stream = s.id)
       or exists (select from block where shard_key = $1 and stream = s.id))
  and not exists (select from live_device d where d.shard_key = $1 and 'live.' || d.id = s.feed and not d.own)
