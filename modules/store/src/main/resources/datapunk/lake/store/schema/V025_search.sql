-- epoch: raised when day_change is cleared, so that an index outside the database starts again.
alter table generation add column epoch int not null default 0;

-- The embedding of one distinct text. hash: of the text. number: the order of insertion.
-- vector: one signed byte per dimension, scaled so that the largest is 127.
create table embedding (
    shard_key int    not null,
    hash      bigint not null,
    model     text   not null,
    number    bigint not null,
    vector    bytea  not null,
    primary key (shard_key, hash, model)
);
create index embedding_number on embedding (shard_key, number);

-- enabled: the account's switch for search by meaning. last: the highest embedding.number.
-- removals: how often embeddings were deleted, which tells other processes to reload them.
create table embedding_state (
    shard_key int     primary key,
    enabled   boolean not null default true,
    last      bigint  not null default 0,
    removals  bigint  not null default 0
);
