-- enabled: null until the set-up is confirmed. last_step: the TOTP time step of the newest accepted code.
-- recovery_hashes: the SHA-256 in hex of the ID followed by each unused recovery code.
create table second_factor (
    shard_key       int         primary key,
    id              uuid        not null,
    sealed_secret   text        not null,
    enabled         timestamptz,
    last_step       bigint      not null default 0,
    recovery_hashes text[]      not null default '{}',
    failures        int         not null default 0,
    failed          timestamptz
);

alter table lake add column second_factor_required boolean not null default false;

select fence_tables();
