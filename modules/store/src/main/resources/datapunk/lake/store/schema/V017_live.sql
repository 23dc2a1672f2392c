-- Live sources. Times are UTC milliseconds by the clock of the process that received a message.

-- A phone, tracker or program that sends to the lake; its feed is 'live.' || id.
-- gateway, tag: through which device one without a key sends, and what it is called there.
-- removed: the person has removed it, but kept what it sent.
create table live_device (
    shard_key   int not null,
    id          text not null,
    gateway     text,
    tag         text,
    name        text not null,
    own         boolean not null,
    forwards    boolean not null,
    friends     boolean not null,
    settings    jsonb not null,
    key_hash    text unique,
    key_expires bigint,
    created     timestamptz not null default clock_timestamp(),
    removed     boolean not null default false,
    primary key (shard_key, id)
);
create unique index live_device_tag on live_device (shard_key, coalesce(gateway, ''), tag) where not removed;

-- live: the live device that states this one; sender: what its messages call it.
alter table device add column live text, add column sender text;

-- The streams of devices that are somebody else's.
create view stream_of_others as
select s.shard_key, s.id
from live_device d
join stream s on s.shard_key = d.shard_key and s.feed = 'live.' || d.id
where not d.own;

-- What was acknowledged and is not in day blocks yet: one row for each commit, in the form of store.live.TailFormat.
-- held: why it could not be folded; journal: whose it is then.
create table tail (
    shard_key int not null,
    id        bigint generated always as identity,
    held      text,
    journal   uuid,
    data      bytea not null,
    primary key (shard_key, id)
);

-- Each new point leaves an old row of its hour behind. Their room is used again long before it is a fifth of all.
alter table block set (autovacuum_vacuum_scale_factor = 0.02, toast.autovacuum_vacuum_scale_factor = 0.02);
alter table series set (autovacuum_vacuum_scale_factor = 0.02, toast.autovacuum_vacuum_scale_factor = 0.02);

-- The ledger of what a device sent on one day. Its id stands in support.reading_id.
-- deleted: rejected because the person has deleted their time. silence: longest time before a message.
-- newest: time of the newest position of the device so far.
create table journal (
    shard_key  int not null,
    id         uuid not null,
    device     text not null,
    day        date not null,
    first      bigint not null,
    last       bigint not null,
    messages   bigint not null,
    stored     bigint not null,
    duplicate  bigint not null,
    superseded bigint not null,
    rejected   bigint not null,
    deleted    bigint not null,
    silence    bigint not null,
    newest     bigint not null,
    primary key (shard_key, id),
    unique (shard_key, device, day)
) with (fillfactor = 70);

-- The quarantine of journals: each message with a rejected record, whole, so that it can be read again.
-- first, last: the time of which it may tell. message: null when that was deleted for good.
create table rejected_message (
    shard_key int not null,
    id        bigint generated always as identity,
    journal   uuid not null,
    received  bigint not null,
    first     bigint not null,
    last      bigint not null,
    rejects   jsonb not null,
    message   bytea,
    primary key (shard_key, id)
);
create index rejected_message_journal on rejected_message (shard_key, journal);

-- Idempotency keys of the last day, as hashes over device and key, with the hashes of their messages.
create table idempotency_key (
    shard_key int not null,
    key       uuid not null,
    content   uuid not null,
    used      timestamptz not null default now(),
    primary key (shard_key, key)
);
