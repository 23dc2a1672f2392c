-- Items that the user has selected, and what is being done with them. Neither table holds any text, not even the query.
-- preview: the counts, as SelectionApi.Preview has them. action: the latest one, or null.
-- links: the corrections that link a selected person's names and addresses, which a deletion also removes.
-- done: the position up to which the action is committed. missing: how many of these items the lake no longer had.
-- hidden: the number of its items with is_hidden.
-- run: counts the actions, so that a process notices when the one that it works on was replaced.
create table selection (
    shard_key   int         not null,
    id          uuid        not null,
    created     timestamptz not null default now(),
    updated     timestamptz not null default now(),
    zone        text        not null,
    preview     jsonb       not null,
    links       uuid[]      not null,
    total       int         not null,
    action      text check (action in ('hide', 'delete', 'restore')),
    status      text        not null default 'ready' check (status in ('ready', 'running', 'done', 'stopped', 'failed')),
    originals   text        not null default 'auto',
    attachments boolean     not null default false,
    run         int         not null default 0,
    done        int         not null default 0,
    hidden      int         not null default 0,
    missing     int         not null default 0,
    error       text        not null default '',
    primary key (shard_key, id)
);

-- millis: the stored time of the item, or the smallest number. is_hidden: this selection has hidden it.
create table selection_item (
    shard_key int     not null,
    selection uuid    not null,
    position  int     not null,
    millis    bigint  not null,
    item      uuid    not null,
    kind      text    not null,
    is_hidden boolean not null default false,
    primary key (selection, shard_key, position)
);

create index removed_item_entry on removed_item (entry, shard_key);

select fence_tables();
