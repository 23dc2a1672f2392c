-- Read-only API keys. key_hash: SHA-256 in hex. kinds: the kinds of data that the key may read.
-- last_used: accurate to a minute.
create table api_key (
    shard_key int         not null,
    id        uuid        not null default gen_random_uuid(),
    key_hash  text        not null unique,
    name      text        not null,
    kinds     text[]      not null,
    created   timestamptz not null default now(),
    last_used timestamptz,
    primary key (shard_key, id),
    unique (shard_key, name)
);
