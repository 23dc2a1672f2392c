-- The event log of an account holds the ids above `dropped`, up to `last`. They follow each other without gaps from
-- `began`, the clock in microseconds, so that two databases never give the same id to different events.
create table event_log (
    shard_key int primary key,
    began     bigint not null default extract(epoch from now()) * 1000000,
    dropped   bigint not null default extract(epoch from now()) * 1000000,
    last      bigint not null
);

-- A ring: an event takes the row of slot id % size. No indexed column changes and half of each page is free, so the
-- table keeps its size without a vacuum. What a webhook still waits for moves out of the ring, to the slot of its id.
-- Position: device to battery, in the units of model.live.Position; received is the day of its journal.
-- Changed days: first_day to days, since the epoch; all null if they are not known.
create table event (
    slot      bigint not null,
    id        bigint not null,
    shard_key int not null,
    type      text not null,
    device    text,
    received  date,
    time      bigint,
    locality  bigint,
    lon       numeric,
    lat       numeric,
    accuracy  numeric,
    altitude  numeric,
    speed     numeric,
    course    numeric,
    battery   numeric,
    import_id uuid,
    first_day int,
    end_day   int,
    days      int[],
    primary key (shard_key, slot)
) with (fillfactor = 50);

-- mark: id of the last event that it has had or does not want. claim: who posts to it now.
-- due: when it may be claimed: after a rest, or when its claim has run out. last_at: UTC milliseconds.
create table webhook (
    shard_key    int not null,
    id           uuid not null,
    created      timestamptz not null default clock_timestamp(),
    url          text not null,
    secret       text not null,
    types        text[] not null,
    devices      text[] not null,
    box          float8[] not null,
    mark         bigint not null,
    delivered    bigint not null default 0,
    missed       bigint not null default 0,
    failures     int not null default 0,
    claim        uuid,
    due          timestamptz not null default now(),
    last_at      bigint,
    last_outcome text,
    last_status  int,
    primary key (shard_key, id)
);
