-- The visible messages or calls of a conversation in a stream and a UTC month. latest: the time of the last one.
create table conversation_month (
    shard_key    int         not null,
    conversation uuid        not null,
    stream       int         not null,
    month        timestamp   not null,
    n            int         not null,
    latest       timestamptz not null,
    primary key (conversation, shard_key, stream, month)
);
create index conversation_month_stream on conversation_month (stream, month, shard_key);

-- What the list of conversations is sorted and filtered by, from the last message. t: its time in milliseconds.
-- attributes: only its addresses and senderAddress.
create table conversation (
    shard_key  int    not null,
    id         uuid   not null,
    t          bigint not null,
    service    text   not null,
    title      text,
    people     text[] not null,
    attributes jsonb  not null,
    primary key (id, shard_key)
);
-- The cast keeps lookups by ID from choosing this index while the table has no statistics.
create index conversation_latest on conversation ((shard_key::bigint), t desc, id);

-- services: the number of conversations of each service.
create table conversation_total (
    shard_key int   primary key,
    services  jsonb not null
);

-- Whether these tables have caught up with all messages and calls of an account.
create function conversations_current(shard int) returns boolean language sql stable as $$
    select not exists (
        select
        from (select coalesce(max(gen), 0) as gen, coalesce(max(stream), 0) as stream, coalesce(max(day), 0) as day
              from consumer where shard_key = $1 and name = 'chats') c
        cross join lateral (
            select stream from day_change d
            where d.shard_key = $1 and (d.gen, d.stream, d.day) > (c.gen, c.stream, c.day)
            order by d.gen, d.stream, d.day
            offset 0) d
        where d.stream = any (array(select id from stream where shard_key = $1 and kind in ('chat', 'call'))))
$$;

-- The cast keeps the other statements about photos from choosing this index.
create index photo_local_day on photo ((shard_key::bigint), day) include (shard_key) where type not like 'audio/%';

select fence_tables();
