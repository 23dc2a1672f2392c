-- A member has no access token before the first sign-in, so that only the member ever sees it.
alter table account
    alter column token_hash drop not null,
    add column disabled boolean not null default false;
