-- Each day of measurements of a kind ($2) between two UTC days ($3 to $4): its rollup by steps of $5 minutes, or, where
-- that is not made or not up to date, nothing. $6: whether rollups are wanted at all.
select b.stream, s.feed, b.day, array_send(r.at) || array_send(r.n) || array_send(r.sum) || array_send(r.min) || array_send(r.max)
from stream s
join (select distinct stream, day from series where shard_key = $1 and day >= $3 and day < $4) b on b.stream = s.id
left join consumer c on c.shard_key = s.shard_key and c.name = 'rollups'
left join day_change d on d.shard_key = s.shard_key and d.stream = s.id and d.day = b.day
left join rollup r on $6::boolean and r.shard_key = s.shard_key and r.stream = s.id and r.day = b.day and r.minutes = $5
    and (d.gen, d.stream, d.day) <= (c.gen, c.stream, c.day)
where s.shard_key = $1 and s.kind = $2
order by s.feed, b.day
