-- Also stores the zones of homes ($11 to $14), so that they protect the link even if the timeline loses a home.
with stale as (
    delete from share_link where shard_key = $1 and expires < now() - interval '30 days'
), link as (
    insert into share_link (shard_key, token_hash, password_hash, title, first_day, last_day, photos, device, expires,
                            hidden_places, album, shown_places)
    select $1, $2, $3, $4, $5, $6, $7, $8, $9, $15, $16, $17
    where (select count(*) from share_link where shard_key = $1 and expires > now()) < $10::int
    returning *
), homes as (
    insert into privacy_zone (shard_key, id, name, lon, lat, radius, home, enabled)
    select link.shard_key, home.id, '', home.lon, home.lat, home.radius, true, true
    from link, unnest($11::uuid[], $12::float8[], $13::float8[], $14::int[]) home (id, lon, lat, radius)
    on conflict do nothing
)
table link
