-- hash: Argon2id in the PHC string format. lookup_hash: the SHA-256 of that text in hex, by which a sign-in finds it.
create table account_password (
    shard_key   int         primary key,
    hash        text        not null,
    lookup_hash text        not null unique,
    changed     timestamptz not null default now()
);

alter table session add column by_password boolean not null default false;

select fence_tables();
