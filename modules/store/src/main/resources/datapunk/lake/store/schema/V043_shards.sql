-- One row: this lake's key, its copy of the list of shards and, on the coordinator, the strategy.
-- Every write names the revision that it has read, so that concurrent changes cannot overwrite each other.
create table shard_state (
    revision bigint not null default 0,
    sharded  boolean not null default false,
    document jsonb not null default '{}'
);
insert into shard_state default values;

-- The coordinator's directory of members. It has no shard_key, because its rows are not the members' data.
-- pending: the number is reserved, but the shard has not confirmed the account.
create table shard_account (
    account int primary key,
    name    text not null,
    shard   text not null,
    home    jsonb,
    pending boolean not null default false,
    created timestamptz not null default now()
);
