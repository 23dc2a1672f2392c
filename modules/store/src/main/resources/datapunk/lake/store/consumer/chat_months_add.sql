-- Counts the messages of a stream in the months that begin on some days, and returns their conversations.
with months as materialized (
    select ?::int as shard_key, ?::int as stream, day_first(day) at time zone 'UTC' as month from unnest(?::int[]) day
), added as (
    insert into conversation_month (shard_key, conversation, stream, month, n, latest)
    select m.shard_key, c.parent, m.stream, m.month, c.n, c.latest
    from months m
    cross join lateral (
        select parent, count(*) as n, max(t) as latest
        from (select distinct parent, t, id from current_item
              where shard_key = m.shard_key and stream = m.stream
                and t >= m.month at time zone 'UTC' and t < (m.month + interval '1 month') at time zone 'UTC'
              offset 0) i
        where parent is not null
        group by parent) c
    returning conversation
)
select distinct conversation from added
