-- An item that the user has hidden or deleted, which later imports must not show again. It holds no text.
-- any_time: the ID alone identifies it. entry: the ID that the user chose; an entry can have several items.
-- readings: those that had a deleted item, so that its uploads can be dropped later.
create table removed_item (
    shard_key int         not null,
    id        uuid        not null,
    stream    int         not null,
    t         timestamptz not null,
    any_time  boolean     not null,
    entry     text        not null,
    kind      text        not null,
    deleted   boolean     not null,
    readings  uuid[]      not null default '{}',
    removed   timestamptz not null default now(),
    primary key (shard_key, id, stream, t)
);

-- Hidden items are moved here, so that no query of item has to leave them out. They keep their place in their day:
-- item_day.n, item_day.hash and support include them, and item_day.keys does not. Both tables need the same columns.
create table hidden_item (like item);
create index hidden_item_time on hidden_item (shard_key, stream, t);

create view stored_item as select * from item union all select * from hidden_item;

-- The first and last item time of a day. The smallest number is the day of items without a time.
create function day_first(day int) returns timestamptz language sql immutable as $$
    select case when $1 = -2147483648 then '-infinity' else to_timestamp($1 * 86400::float8) end
$$;

create function day_last(day int) returns timestamptz language sql immutable as $$
    select case when $1 = -2147483648 then '-infinity' else to_timestamp($1 * 86400::float8 + 86399.9995) end
$$;

-- The time of an item, if the lake has it, even hidden.
create function item_stored(shard int, stream int, t timestamptz, id uuid) returns table (t timestamptz)
language sql stable as $$
    (select i.t from item_shown($1, $2, $3, $4) i)
    union all
    select h.t from hidden_item h where h.shard_key = $1 and h.stream = $2 and h.t = $3 and h.id = $4
    limit 1
$$;
