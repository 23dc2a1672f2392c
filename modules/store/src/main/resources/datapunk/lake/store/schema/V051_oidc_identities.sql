-- The users of an OpenID Connect provider who may sign in to an account.
-- lookup_hash: the SHA-256 in hex of the issuer, a line feed and the subject.
-- label: the name or email address that the provider gave. It is only displayed.
create table oidc_identity (
    shard_key   int         not null,
    id          uuid        not null default gen_random_uuid(),
    lookup_hash text        not null unique,
    issuer      text        not null,
    subject     text        not null,
    label       text        not null,
    linked      timestamptz not null default now(),
    last_used   timestamptz,
    primary key (shard_key, id)
);

-- The identity that opened a session, if any.
alter table session add column oidc_identity uuid;

select fence_tables();
