-- Threads, people and labels of emails, derived from item in the background. These tables hold only hashes, no text.

-- The item time of UTC milliseconds. The smallest number stands for an email without a date.
create function mail_time(millis bigint) returns timestamptz language sql immutable as $$
    select case when $1 = '-9223372036854775808'::bigint then '-infinity' else to_timestamp($1 / 1000::float8) end
$$;

create function mail_millis(t timestamptz) returns bigint language sql stable as $$
    select case when $1 = '-infinity' then '-9223372036854775808'::bigint else (extract(epoch from $1) * 1000)::bigint end
$$;

-- One email. payload: the version that was read. keys: its own ID, those it refers to, and Gmail's thread ID.
-- Emails that share a key are in one thread, whose number is one of their keys. tags: see mail_tag.
create table mail_message (
    shard_key int      not null,
    stream    int      not null,
    time      bigint   not null,
    id        uuid     not null,
    payload   uuid     not null,
    thread    bigint   not null,
    keys      bigint[] not null,
    tags      bigint[] not null,
    primary key (shard_key, time, id)
);
create index mail_message_thread on mail_message (shard_key, thread, time, id);

-- The thread of each key.
create table mail_key (
    shard_key int    not null,
    key       bigint not null,
    thread    bigint not null,
    primary key (shard_key, key)
);

-- The emails of each address (positive tags) and label (negative tags). Every email has the tag 0.
create table mail_tag (
    shard_key int    not null,
    tag       bigint not null,
    time      bigint not null,
    id        uuid   not null,
    primary key (shard_key, tag, time, id)
);

-- The last row of day_change that has been applied, and generation.epoch at that time.
create table mail_state (
    shard_key int    primary key,
    epoch     int    not null,
    gen       bigint not null default 0,
    day       int    not null default 0
);

-- The emails whose items still exist, even while the tables above are behind.
create view email as
select m.shard_key, m.time, m.id, m.thread, m.tags, i.title, i.body, i.people, i.attributes
from mail_message m
cross join lateral item_shown(m.shard_key, m.stream, mail_time(m.time), m.id) i;
