-- Only the offline plays of Spotify's extended history have the attribute ts, which is the time of their upload.
create index item_offline_play on item (shard_key, stream, t) where t_end is not null and attributes ? 'ts';

-- The plays in Spotify's account data that have the time of their upload, while its extended history has their real
-- time. That can be any time before.
create or replace function offline_copies(shard int, first timestamptz, beyond timestamptz)
returns table (stream int, t timestamptz, id uuid) language sql stable set jit = off as $$
    with account as materialized (
        select s.id::int as stream, b.first, b.last
        from stream s
        cross join lateral (select min(t) as first, max(t) as last from item
                            where shard_key = $1 and stream = s.id and t >= $2 and t < $3) b
        where s.shard_key = $1 and s.feed = 'spotify.account' and b.first is not null
    )
    select distinct c.*
    from account a
    cross join lateral (
        select t, title, t_end - t as length, to_timestamp(card_revision(attributes ->> 'ts')) - (t_end - t) as copy_start
        from stored_item
        where shard_key = $1 and stream = (select id from stream where shard_key = $1 and feed = 'spotify' and kind = 'watch')
          and t <= a.last and t_end is not null and attributes ? 'ts'
          -- Comparing the text first saves parsing the uploads of earlier years.
          and attributes ->> 'ts' >= to_char(a.first at time zone 'UTC' - interval '1 day', 'YYYY-MM-DD') collate "C"
        offset 0) o
    cross join lateral (
        select stream, t, id from item
        where shard_key = $1 and stream = a.stream and t between o.copy_start - interval '1 minute' and o.copy_start + interval '1 minute'
          and t_end - t = o.length and title = o.title
        offset 0) c
    -- Closer ones are merged like any two records of a play.
    where c.t between a.first and a.last and c.t > o.t + o.length + interval '10 minutes'
$$;
