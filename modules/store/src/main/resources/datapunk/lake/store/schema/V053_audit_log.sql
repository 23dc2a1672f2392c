create table audit_entry (
    shard_key int         not null,
    at        timestamptz not null default clock_timestamp(),
    id        uuid        not null default gen_random_uuid(),
    action    text        not null,
    primary key (shard_key, at, id)
);

select fence_tables();
