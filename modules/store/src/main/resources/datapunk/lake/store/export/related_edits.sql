-- The edits of some photos and albums, the live devices of some days, and which of their items and of some selected ones
-- have left the trash, as in edits.sql. An edit of many photos names only these,
-- and then has another ID, so that the whole edit can still be imported.
with asked as (
    select ?::int as shard, ?::uuid[] as items, ?::text[] as albums, ?::bigint as start, ?::bigint as finish,
           ?::int as first, ?::int as last, ?::uuid[] as selected
), items as materialized (
    select unnest(items) as item from asked
), filings as materialized (
    select f.id, jsonb_agg(distinct f.photo) as photos
    from asked a, photo_filings(a.shard) f
    where f.item in (table items) and (f.album = '' or f.album = any (a.albums) or not f.is_included)
    group by f.id
), edits as (
    select c.number, c.made, c.value || jsonb_build_object('photos', f.photos) as value,
           case when f.photos @> (c.value -> 'photos') then c.id else md5(c.id || f.photos::text)::uuid end as id
    from asked a join correction c on c.shard_key = a.shard join filings f using (id)
    union all
    select c.number, c.made, c.value, c.id
    from asked a join correction c on c.shard_key = a.shard
    where c.value ->> 'kind' in ('create-album', 'rename-album', 'delete-album') and c.value ->> 'album' = any (a.albums)
       or c.id in (select id from photo_edits(a.shard) where item in (table items))
)
select json_build_object('type', 'live-device', 'id', d.id, 'name', d.name, 'own', d.own)::text, 0 as number
from asked a
join live_device d on d.shard_key = a.shard
where exists (
    select from stream s join support u on u.shard_key = s.shard_key and u.stream = s.id
    where s.shard_key = a.shard and s.feed = 'live.' || d.id and u.day between a.first and a.last)
union all
select u.line::text, 0
from asked a, untrashed_lines(a.shard) u
where mail_millis(u.t) between a.start and a.finish or u.id in (table items) or u.id in (select unnest(selected) from asked)
union all
select json_build_object('type', 'correction', 'id', id, 'made', made, 'correction', value)::text, number from edits
order by number
