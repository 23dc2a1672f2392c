-- Devices and other imports write at the same time, so a gain is limited to what the import's own files have stored.
with this as materialized (
    select shard_key, id, counted_before,
           exists (select from import o
                   where o.shard_key = i.shard_key and o.id <> i.id and coalesce(o.finished > i.started, o.counted_before is not null))
               as is_concurrent
    from import i
    where shard_key = ? and id = ? and counted_before is not null
), lines as materialized (
    select f.reading_id, f.stored, f.superseded, f.observations
    from this join import_file f on f.shard_key = this.shard_key and f.import_id = this.id
    where f.stored + f.superseded > 0
), limits as materialized (
    -- The sidecars of different photos can share an ID.
    select o.key as kind, sum(least(o.value::bigint, stored + case when o.key = 'media' then superseded else 0 end)) as n
    from lines, jsonb_each_text(observations) o
    group by 1
), grown as materialized (
    select c.key as code, least(c.value::bigint - coalesce((counted_before ->> c.key)::bigint, 0), l.n) as n
    from this
    cross join jsonb_each_text(count_for_import(shard_key)) c
    join limits l on l.kind = case when c.key in ('#photos', '#audio') then 'media'
                                   when c.key = 'albums' then 'memory' else replace(c.key, '#places:', '') end
), days as materialized (
    select t.kind, s as support
    from support s
    join stream t on t.shard_key = s.shard_key and t.id = s.stream
    where s.shard_key = (select shard_key from this) and s.reading_id = any (array(select reading_id from lines))
      and t.kind in (select case when code in ('#photos', '#audio') then 'media' else code end from grown where n > 0)
), photos as materialized (
    select case when type like 'audio/%' then '#audio' else '#photos' end as code, count(*) as n,
           mail_time(min(t) filter (where greatest(stored, t) < 9223372036854775807)) as first,
           mail_time(max(t) filter (where greatest(stored, t) < 9223372036854775807)) as last
    from photo
    where exists (select from days where kind = 'media') and shard_key = (select shard_key from this)
      -- With "is true" the IDs are hashed, whatever the statistics say.
      and (coalesce(file_id, id) in (select id from supported_items(array(select support from days where kind = 'media')))) is true
    group by 1
), ends as (
    select (support).shard_key, (support).stream, unnest(array[min((support).day), max((support).day)]) as day
    from days
    where kind = any (?::text[]) and (support).day > -2147483648
    group by 1, 2
), times as materialized (
    select unnest(array[first, last]) as t from photos
    union all
    select o.t
    from ends e
    cross join lateral (
        select t from stored_item
        where (shard_key, stream) = (e.shard_key, e.stream) and t between day_first(e.day) and day_last(e.day)
        union all
        select mail_time(e.day * 86400000::bigint + unnest(array[t[1], t[n]]))
        from (select t, n from block where (shard_key, stream, day) = (e.shard_key, e.stream, e.day)
              union all
              select t, n from series where (shard_key, stream, day) = (e.shard_key, e.stream, e.day)) parts) o
)
update import i
set counted_before = null, gained_first = (select min(t) from times), gained_last = (select max(t) from times),
    gained = (select coalesce(jsonb_object_agg(code, n), '{}')
              from (select g.code, case when this.is_concurrent and g.code in ('#photos', '#audio')
                                        then least(g.n, coalesce(p.n, 0)) else g.n end as n
                    from grown g left join photos p using (code)) own
              where n > 0)
from this
where i.shard_key = this.shard_key and i.id = this.id
