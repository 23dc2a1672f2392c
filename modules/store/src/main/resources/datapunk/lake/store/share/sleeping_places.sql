-- The places where the user often sleeps. One holiday is a single occasion, however often they leave the hotel.
-- A night is a stay of at least three hours that includes 3 o'clock in solar time.
with nights as (
    select lon, lat, night - lag(night) over (partition by lon, lat order by night) as gap
    from stay
    cross join lateral (select lon / 3.6e9::float8 - 0.125 as days) shift
    cross join generate_series(ceil(date_part('epoch', t_start) / 86400 + shift.days)::int,
                               floor(date_part('epoch', t_end) / 86400 + shift.days)::int) night
    where shard_key = $1 and t_end - t_start >= interval '3 hours'
)
select lon, lat
from nights
group by lon, lat
having count(*) >= 30 or count(*) >= 5 and count(*) filter (where gap is null or gap > 2) >= 3
