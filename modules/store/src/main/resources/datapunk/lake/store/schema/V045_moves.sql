-- The coordinator's record of moves. It has no shard_key, because its rows are not the members' data.
-- batch: shared by the moves that one request has queued. reason: move, rebalance or drain.
-- step: queued, originals, fence, rows, switch or cleanup, and then done, aborted or failed. history: when each began.
-- epoch: of the present attempt. pauses: how many attempts have reached the fence.
-- runner: the process that works on it. Another one may take over after "due".
create table shard_move (
    id          bigint generated always as identity primary key,
    batch       bigint not null,
    account     int not null,
    source      text not null,
    target      text not null,
    reason      text not null,
    leave_files boolean not null,
    step        text not null default 'queued',
    epoch       bigint not null default 0,
    bytes       bigint not null,
    copied      bigint not null default 0,
    pauses      int not null default 0,
    problem     text,
    history     jsonb not null default '{}',
    runner      uuid,
    due         timestamptz not null default now(),
    finished    timestamptz
);
create unique index shard_move_open on shard_move (account) where finished is null;
