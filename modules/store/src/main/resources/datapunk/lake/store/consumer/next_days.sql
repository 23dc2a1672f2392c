-- The next days after the mark of a consumer, in the order in which they changed last; moves the mark behind them, or
-- behind everything when these are all.
with asked as (
    select ?::int as shard_key, ?::text as name, ?::int as version, ?::text[] as kinds, ?::int as most
), now as (
    select coalesce(max(g.gen), 0) as gen from generation g join asked a on a.shard_key = g.shard_key
), mark as (
    select c.shard_key, c.name, a.version,
           case when c.version = a.version then c.gen else 0 end as gen,
           case when c.version = a.version then c.stream else 0 end as stream,
           case when c.version = a.version then c.day else 0 end as day
    from asked a
    join consumer c on c.shard_key = a.shard_key and c.name = a.name
), found as materialized (
    select d.gen, d.stream, d.day, d.kind, d.feed
    from asked a
    cross join mark m
    cross join lateral (
        select d.gen, d.stream, d.day, s.kind, s.feed
        from day_change d
        join stream s on s.shard_key = d.shard_key and s.id = d.stream and s.kind = any (a.kinds)
        where d.shard_key = a.shard_key and (d.gen, d.stream, d.day) > (m.gen, m.stream, m.day)
        order by d.gen, d.stream, d.day
        limit a.most
    ) d
), behind as (
    update consumer c
    set version = m.version,
        (gen, stream, day) = (
            select l.gen, l.stream, l.day
            from (select gen, stream, day from found
                  union all
                  select now.gen, 9223372036854775807, 2147483647 from now, asked
                  where (select count(*) from found) < asked.most) l
            order by l.gen desc, l.stream desc, l.day desc
            limit 1)
    from mark m
    where c.shard_key = m.shard_key and c.name = m.name
)
select stream, kind, day, feed from found order by stream, day
