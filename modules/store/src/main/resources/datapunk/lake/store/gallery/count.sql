-- How many media items a period ($2 to $3) has, now or in stored photos, counted up to a limit ($4).
select greatest(
    (select count(*) from (
        select
        from stream s
        cross join lateral (
            select from item i
            where i.shard_key = $1 and i.stream = s.id and i.t >= $2::timestamptz and i.t < $3::timestamptz
            offset 0) i
        where s.shard_key = $1 and s.kind = 'media'
        limit $4) items),
    (select count(*) from (
        select from photo_part
        where shard_key = $1 and stored >= (extract(epoch from $2::timestamptz) * 1000)::bigint
          and stored < (extract(epoch from $3::timestamptz) * 1000)::bigint
        limit $4) parts))
