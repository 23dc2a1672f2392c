-- Removes the photos that have any of some items ($2: times, $3: IDs), and returns all their items.
-- The lateral joins keep to the indexes while the tables are new and have no statistics.
with found as materialized (
    select distinct p.photo_stored, p.photo_id
    from unnest($2::bigint[], $3::uuid[]) i(stored, id)
    cross join lateral (select * from photo_part p where p.shard_key = $1 and p.stored = i.stored and p.id = i.id offset 0) p
), photos as (
    delete from photo where ctid = any (array(
        select (select p.ctid from photo p where p.shard_key = $1 and p.stored = f.photo_stored and p.id = f.photo_id)
        from found f))
)
delete from photo_part where ctid = any (array(
    select p.ctid
    from found f
    cross join lateral (select ctid, * from photo_part p where p.photo_id = f.photo_id offset 0) p
    where p.shard_key = $1 and p.photo_stored = f.photo_stored))
returning stored, id
