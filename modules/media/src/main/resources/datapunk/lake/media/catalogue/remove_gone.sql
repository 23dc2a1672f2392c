-- Removes up to 5,000 locations of items that are gone, on some days ($3) of some streams ($2). Returns their items.
with gone as (
    select f.item, f.source, f.entry, f.start
    from unnest($2::int[], $3::int[]) d(stream, day)
    cross join lateral (
        select f.item, f.source, f.entry, f.start, f.t, f.digest, f.checksum from media_file f
        where f.shard_key = $1 and f.stream = d.stream
          and f.t >= case when d.day = -2147483648 then '-infinity' else to_timestamp(d.day * 86400::float8) end
          and f.t <= case when d.day = -2147483648 then '-infinity' else to_timestamp((d.day + 1) * 86400::float8) end
    ) f
    where not exists (select from item_stored($1, d.stream, f.t, f.item))
       -- After an undo, another file may have got the ID.
       or f.digest is null and exists (select from item_shown($1, d.stream, f.t, f.item) i
                                       where f.checksum not in (content_hash(i.attributes, 1), content_hash(i.attributes, 2)))
    limit 5000
), copies as (
    update media_source set dirty = true
    where shard_key = $1 and (origin = 'copy' or origin = 'path' and key <> '') and id in (select source from gone)
)
delete from media_file f using gone g
where f.shard_key = $1 and (f.item, f.source, f.entry, f.start) = (g.item, g.source, g.entry, g.start)
returning f.item
