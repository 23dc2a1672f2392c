-- The audit log of each account. It never holds a secret or deleted content.
-- actor: member, administrator, command-line or unknown. address, browser, subject: empty if there is none.
-- member: in the administrator's log, the account that was affected. Only its number outlasts its deletion.
-- count: the number of identical events that were merged into this entry, of which "at" is the first.
create table audit_entry (
    shard_key int         not null,
    at        timestamptz not null default clock_timestamp(),
    id        uuid        not null default gen_random_uuid(),
    action    text        not null,
    actor     text        not null,
    address   text        not null default '',
    browser   text        not null default '',
    subject   text        not null default '',
    member    int,
    count     int         not null default 1,
    primary key (shard_key, at, id)
);

-- Tells an invitation from a sign-in link.
alter table sign_in_code add column invitation boolean not null default false;

select fence_tables();
