-- Each place with the nights that were spent there, as days since 1970, from south to north.
-- A night is a stay of at least three hours that includes 3 o'clock in solar time.
select b.lon, b.lat, p.name, b.nights
from (
    select lon, lat, array_agg(night) as nights
    from stay
    cross join lateral (select lon / 3.6e9::float8 - 0.125 as days) shift
    cross join generate_series(ceil(date_part('epoch', t_start) / 86400 + shift.days)::int,
                               floor(date_part('epoch', t_end) / 86400 + shift.days)::int) night
    where shard_key = $1 and t_end - t_start >= interval '3 hours'
    group by lon, lat
) b
left join place p on p.shard_key = $1 and p.lon = b.lon and p.lat = b.lat
order by b.lat, b.lon
