-- An account on a mail, calendar or contacts server.
-- secret: its address and password, encrypted with the key key_id; null once the connection is removed.
-- revision: changes when the user changes the connection, which ends a running sync.
-- epoch: changes when everything must be fetched again.
-- due: when the next sync starts; null while the connection waits for its user.
create table connection (
    shard_key         int         not null,
    id                uuid        not null,
    created           timestamptz not null default now(),
    kind              text        not null,
    name              text        not null,
    address           text        not null,
    user_name         text        not null,
    allow_unencrypted boolean     not null,
    certificate       text        not null,
    folders           text[]      not null,
    since             date,
    secret            bytea,
    key_id            text        not null,
    mode              text        not null default 'ACTIVE' check (mode in ('ACTIVE', 'PAUSED', 'REMOVING', 'REMOVED')),
    revision          bigint      not null default 0,
    epoch             int         not null default 0,
    due               timestamptz default now(),
    progress          jsonb,
    synced            timestamptz,
    failures          int         not null default 0,
    problem_code      text,
    problem           text,
    primary key (shard_key, id)
);

-- How far a connection has read. Each protocol has its own keys and values.
create table connection_cursor (
    shard_key  int  not null,
    connection uuid not null,
    key        text not null,
    value      text not null,
    primary key (shard_key, connection, key)
);

-- The connection that fetched an import's files.
alter table import add column connection uuid;

select fence_tables();
