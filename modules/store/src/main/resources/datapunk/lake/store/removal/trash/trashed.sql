-- The items of a kind that the newest export has in its trash: their times and IDs, and the file names of sidecars.
--
-- One trashed copy is enough for a sidecar or an iCloud row. An email or a note stays if that export also has it outside
-- the trash, and a document also if it came from any other place than Google Drive. An account's export has the copies of
-- all ages, so it counts only where no other file does, and then its marks decide.
--
-- An export without a date is as old as its last item. That says little about one part of a photo library, so a photo is
-- also trashed if the export that was imported last says so.
with asked as (
    select ?::int as shard, ?::text as kind
), streams as materialized (
    select s.id::int from asked a join stream s on s.shard_key = a.shard and s.kind = a.kind
), flagged as materialized (
    select distinct i.*
    from asked a, streams s, lateral (
        select stream, t, id from item where shard_key::bigint = a.shard and stream = s.id and is_in_trash(attributes)
        union all
        select stream, t, id from hidden_item where shard_key = a.shard and stream = s.id and is_in_trash(attributes)) i
), copies as materialized (
    select f.*, v.*
    from asked a, flagged f, lateral (
        select attributes, false as is_hidden from item i
        where f.t <> '-infinity' and i.shard_key = a.shard and i.stream = f.stream and i.t = f.t and i.id = f.id
        union all
        select attributes, false from item i
        where f.t = '-infinity' and i.shard_key = a.shard and i.stream = f.stream and i.t = '-infinity' and i.id = f.id
        union all
        select attributes, true from (select * from hidden_item where id = f.id offset 0) i
        where i.shard_key = a.shard and i.stream = f.stream and i.t = f.t) v
), disputed as materialized (
    select stream, t, id, bool_and(is_hidden) as is_hidden from copies
    group by 1, 2, 3
    having not bool_and(is_in_trash(attributes) is true)
), ages as materialized (
    select s.id as stream, r.reading, r.is_lake_export, coalesce(r.exported, 0) as exported, coalesce(l.imported, 0) as imported,
           case when r.last_day is null then coalesce(r.exported, 0) else 0 end as dated
    from asked a, streams s, reading_ages(a.shard, s.id) r, lateral (
        -- A re-read makes no export newer.
        select extract(epoch from max(i.started))::float8 as imported
        from reading g
        join import_file f on f.shard_key = g.shard_key and f.content = g.content
        join import i on i.shard_key = g.shard_key and i.id = f.import_id and i.status <> 'undone' and i.replaces is null
        where g.shard_key = a.shard and g.id = r.reading) l
    where s.id in (select stream from disputed)
), ranked as (
    select d.*, i.attributes, g.is_lake_export,
           array[(not g.is_lake_export)::int, coalesce(whole_number(i.attributes ->> 'userEditedTimestampUsec'), 0), g.exported, g.imported]::float8[] as age,
           array[(not g.is_lake_export)::int, g.dated, g.imported]::float8[] as arrival
    from asked a, supported_items(array(
             select u from (select distinct stream, item_day_of(t) as day from disputed) d
             join support u on u.shard_key = a.shard and u.stream = d.stream and u.day = d.day)) i
    join disputed d using (stream, t, id)
    join ages g using (stream, reading)
    union all
    select stream, t, id, is_hidden, attributes, false, '{}', '{}' from copies where (stream, t, id) not in (select stream, t, id from disputed)
), placed as (
    select r.*, is_in_trash(r.attributes) is true as is_trashed,
           case when a.kind = 'media' then coalesce(r.attributes ->> 'fileName', '')
                when a.kind = 'document' and strpos(r.attributes ->> 'path', 'Takeout/Drive/') = 0 then r.attributes ->> 'path'
                else '' end as place
    from asked a, ranked r
), newest as (
    select p.*
    from asked a, (select *, age = max(age) over kin as is_newest, arrival = max(arrival) over kin as is_last
                   from placed window kin as (partition by stream, t, id, place)) p
    where is_newest or is_last and a.kind = 'media'
)
select mail_millis(n.t), n.id, case when a.kind = 'media' then place else '' end
from asked a, newest n
group by a.shard, a.kind, n.stream, n.t, n.id, 3
having case when a.kind = 'media' then bool_or(is_trashed) and not (bool_and(is_lake_export) and exists (
                 select from untrashed_item u where (u.shard_key, u.id, u.t) = (a.shard, n.id, n.t)))
            else bool_and(is_trashed) or bool_or(is_trashed) and bool_and(is_lake_export and is_hidden) end
order by 1
