-- How a device last reached the lake, so that its owner can be told to change its address after a move.
-- entry_shard: the shard whose address it used; empty for the coordinator, and for a lake without shards.
alter table live_device
    add column entry_shard text not null default '',
    add column mqtt        boolean not null default false;

-- session: the session that this code hands over to another address. Such a code never opens a new one.
alter table sign_in_code add column session uuid;
