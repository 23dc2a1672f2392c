-- The places where the user often sleeps, or which may be a new home.
-- A night is a stay of at least three hours that includes 3 o'clock in solar time.
with nights as (
    select lon, lat, night, night - lag(night) over (partition by lon, lat order by night) as gap,
        max(night) over () - night as age
    from stay
    cross join lateral (select lon / 3.6e9::float8 - 0.125 as days) shift
    cross join generate_series(ceil(date_part('epoch', t_start) / 86400 + shift.days)::int,
                               floor(date_part('epoch', t_end) / 86400 + shift.days)::int) night
    where shard_key = $1 and t_end - t_start >= interval '3 hours'
), beds as (
    select lon, lat, count(*) as nights, max(night) as last_night, count(*) filter (where age < 14) as recent_nights,
        count(*) filter (where gap is null or gap > 2) as occasions
    from nights
    group by lon, lat
    having count(*) >= 5
)
select b.lon, b.lat, p.name
from beds b
left join place p on p.shard_key = $1 and p.lon = b.lon and p.lat = b.lat and p.named
-- One holiday is a single occasion, however often the user leaves the hotel. It is known to have been a holiday only
-- once they are back at a settled place: until then, they may have moved and gone away again.
where nights >= 30 or occasions >= 3 or recent_nights >= 5
    or not exists (select from beds settled where settled.nights >= 30 and settled.last_night > b.last_night)
order by nights desc, b.lon, b.lat
