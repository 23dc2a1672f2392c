-- The photos that pass a filter. Every statement about the gallery starts with this one.
-- $2, $3: local days; $4, $5: the stored times that these can have; $6, $7: when the viewer's offset changes, and to what;
-- $8 to $11: south, north, west and width of a box; $12 to $15: a place's cell, longitude, latitude and radius in longitude;
-- $16: the ID of an album; $17: only favourites.
with media as not materialized (
    select *
    from (select p.*, v.viewer_day, coalesce(p.day, v.viewer_day) as local_day
          from photo p
          cross join lateral (
              select floor((p.t + ($7::bigint[])[width_bucket(p.t, $6::bigint[]) + 1])::float8 / 86400000)::int as viewer_day) v
          where p.shard_key = $1 and p.stored between $4 and $5
            and ($16::text is null or $16 = any (p.folders) and not exists (select from photo_albums($1) where folder = $16 and title = ''))
            and (not $17::boolean or p.favourite)
            and ($8::int is null
                 or p.lat between $8 and $9 and (p.lon - $10::bigint + 3600000000) % 3600000000 <= $11::bigint)
            and ($12::bigint is null
                 or p.lat between $14::int - 50000 and $14 + 50000
                    and coalesce(p.place = $12, abs(p.lat - $14) <= 7000 and abs(p.lon - $13::bigint) <= $15::bigint))) p
    -- The extreme days stand for an open end or for undated photos, which the stored times select already.
    where ($2::int <= -2147483647 or p.local_day >= $2) and (abs($3::int) = 2147483647 or p.local_day < $3)
), shown as not materialized (
    select * from media where type not like 'audio/%'
), album as (
    select * from photo_albums($1) where title <> ''
)
