-- An account's Immich server. user_id: whose assets the key reads. removing: disconnected, and its assets are being removed.
-- changed_since: where the next sync starts, by the server's clock. attempted, synced, compared: when a sync last
-- ended, last succeeded, and last compared all assets. Clearing attempted or compared requests one.
create table immich_server (
    shard_key     int     primary key,
    url           text    not null,
    api_key       text    not null,
    user_id       text    not null,
    removing      boolean not null default false,
    revision      bigint  not null default 0,
    changed_since timestamptz,
    attempted     timestamptz,
    synced        timestamptz,
    compared      timestamptz,
    problem       text
);
