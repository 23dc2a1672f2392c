-- Removes the locations in a dropped upload ($2, with the key $3) that the file which has replaced it has too.
with entries as materialized (
    select i.id, original_key(g) as key, original_identity(g) as identity, original_key(g) = any (i.dropped) as is_dropped
    from import i cross join jsonb_array_elements(i.given) g
    where i.shard_key = $1 and i.status <> 'undone' and $3 = any (i.dropped)
), successors as materialized (
    select s.id
    from entries former
    join entries latest on latest.id = former.id and latest.identity = former.identity and not latest.is_dropped
    join media_source s on s.shard_key = $1 and s.key = latest.key and s.key <> '' and s.origin = 'upload'
    where former.key = $3
)
delete from media_file f
where f.shard_key = $1 and f.source = $2 and exists (select from successors) and exists (
    select from media_file n
    where n.shard_key = $1 and n.item = f.item and n.source in (table successors)
      and n.t = f.t and n.digest is not distinct from f.digest
    offset 0)
