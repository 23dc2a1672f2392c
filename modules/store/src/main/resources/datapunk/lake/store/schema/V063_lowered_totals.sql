-- An interval for which a live device has last sent a lower count than before. Otherwise the largest counts.
-- start: UTC milliseconds. length: milliseconds, 0 for an instant. device: as in series, 0 if unknown.
create table lowered_total (
    shard_key int    not null,
    stream    bigint not null,
    day       int    not null,
    start     bigint not null,
    length    int    not null,
    device    bigint not null,
    value     float8 not null,
    primary key (shard_key, stream, day, start, length, device)
);

select fence_tables();

-- The measurements of one day of a stream, in the same form.
create function day_totals(shard int, stream bigint, day int)
returns table (start bigint, length int, device bigint, value float8) language sql stable as $$
    select b.day * 86400000::bigint + u.t,
           coalesce(case when cardinality(b.interval) = 1 then b.interval[1] else u.interval end, 0),
           coalesce(case when cardinality(b.device) = 1 then b.device[1] else u.device end, 0), u.value
    from series b, unnest(b.t, b.value, b.interval, b.device) u(t, value, interval, device)
    where b.shard_key = $1 and b.stream = $2 and b.day = $3
$$;
