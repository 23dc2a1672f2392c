-- Looks up the names in the lists of iCloud Photos again if one of some streams ($2) is from there, and returns the rows
-- whose lists have changed. A name is ambiguous if pictures with different checksums have it. Deleted ones are in no album.
with streams as materialized (
    select id, kind from stream
    where shard_key = $1 and feed = 'icloud.photos'
      and exists (select from stream where shard_key = $1 and feed = 'icloud.photos' and id = any ($2::bigint[]))
), entries as materialized (
    select distinct coalesce(i.attributes ->> 'folder', i.attributes ->> 'list') as list, n.name
    from streams s
    join item i on i.shard_key = $1 and i.stream = s.id
    cross join jsonb_array_elements_text(
        case when jsonb_typeof(i.attributes -> 'fileNames') = 'array' then i.attributes -> 'fileNames' end) n(name)
    where s.kind = 'memory'
), names as materialized (
    select i.attributes ->> 'fileName' as name, array_agg(distinct i.id) as ids,
           count(distinct coalesce(i.attributes ->> 'fileChecksum', i.t::text)) > 1 as is_ambiguous
    from streams s
    join stored_item i on i.shard_key = $1 and i.stream = s.id
    where s.kind = 'media' and exists (select from entries)
      and i.attributes ->> 'deleted' is distinct from 'yes' and i.attributes ->> 'folder' is distinct from 'Recently Deleted'
    group by 1
), wanted as materialized (
    select distinct on (1, 2) r.id, e.list, case when n.is_ambiguous then name end as ambiguous_name
    from entries e
    join names n using (name)
    cross join unnest(n.ids) r(id)
    where e.list <> 'hidden'
), changes as materialized (
    select id, list, w.ambiguous_name, w.id is null as is_gone
    from wanted w
    full join (select * from photo_listing where shard_key = $1 and exists (select from streams)) l using (id, list)
    where w.id is null or l.id is null or w.ambiguous_name is distinct from l.ambiguous_name
), removed as (
    delete from photo_listing l using changes c where l.shard_key = $1 and l.id = c.id and l.list = c.list and c.is_gone
), added as (
    insert into photo_listing
    select $1, id, list, ambiguous_name from changes where not is_gone
    on conflict (shard_key, id, list) do update set ambiguous_name = excluded.ambiguous_name
)
select distinct id from changes
