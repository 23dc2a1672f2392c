-- A share link. Revoking it deletes its row.
-- token_hash: the SHA-256 in hex of its token. password_hash: Argon2id, or null.
-- first_day, last_day: the local days that it shows; null for the live position.
-- photos: an item of each photo that it shows. device: the live device that it follows; null for any own one.
create table share_link (
    shard_key     int         not null,
    id            uuid        not null default gen_random_uuid(),
    token_hash    text        not null unique,
    password_hash text,
    title         text        not null,
    first_day     date,
    last_day      date,
    photos        uuid[]      not null,
    device        text,
    created       timestamptz not null default now(),
    expires       timestamptz not null,
    last_used     timestamptz,
    primary key (shard_key, id)
);

select fence_tables();
