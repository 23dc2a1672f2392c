-- epoch: grows whenever the account changes its shard, or a move is given up. Of two copies, the higher one counts.
-- fence: why this database refuses all writes for the account; null while it accepts them.
--   leaving      Its rows are being copied to move_shard. It is still read here.
--   left         The move can no longer be aborted. The rows stay until another shard is known to have them.
--   receiving    Only its name and originals are here so far.
--   arriving     A verified copy is here, and waits for the source to leave.
--   unconfirmed  It comes from a backup, and another shard may have a newer copy. It is read here meanwhile.
--   superseded   Another shard has a newer copy, but this one was writable, so it is kept.
--   gone         It is on another shard, and this copy is deleted or being deleted.
-- move_epoch, move_shard: the epoch that the account is to get on another shard, and that shard.
alter table account
    add column epoch      bigint not null default 0,
    add column fence      text
        check (fence in ('leaving', 'left', 'receiving', 'arriving', 'unconfirmed', 'superseded', 'gone')),
    add column move_epoch bigint not null default 0,
    add column move_shard text not null default '';

-- The advisory lock that marks a transaction as a writer of this account. Accounts share 256, so that a statement over
-- all of them cannot fill the lock table. They are only ever taken in shared mode, so nobody waits for one.
create function fence_lock(shard int) returns bigint language sql immutable as $$
    select x'66656e6300000000'::bigint + shard % 256
$$;

-- A writer takes the lock before it looks, and whoever sets a fence waits for the holders of the lock afterwards.
-- So each transaction either sees the fence or is waited for. "set local lake.fence = off" is exempt.
create function fence_blocks(shard int) returns boolean language plpgsql set search_path from current as $$
begin
    if current_setting('lake.fence', true) is distinct from 'off' then
        perform pg_advisory_xact_lock_shared(fence_lock(shard));
        if current_setting('transaction_isolation') <> 'read committed' then
            perform from account where shard_key = shard for share; -- fails if the snapshot is older than the fence
        end if;
        if exists (select from account where shard_key = shard and fence is not null) then
            return true;
        end if;
    end if;
    perform set_config('lake.unfenced', shard::text, true);
    return false;
end
$$;

create function fence_refuse() returns trigger language plpgsql as $$
begin
    raise lock_not_available using constraint = 'fence',
        message = format('Account %s is fenced.', coalesce(new.shard_key, old.shard_key));
end
$$;

-- Adds the triggers to all tables with a shard_key. A migration that creates such a table calls it again.
-- lake.unfenced is the account that this transaction has last checked, so most rows cost one comparison.
create function fence_tables() returns void language plpgsql as $$
declare
    guarded regclass;
    definition constant text := 'create or replace trigger %s after %s on %s for each row'
        ' when (current_setting(''lake.unfenced'', true) is distinct from %4$s.shard_key::text'
        ' and fence_blocks(%4$s.shard_key)) execute function fence_refuse()';
begin
    for guarded in
        select c.oid from pg_class c
        join pg_class lake on lake.oid = 'account'::regclass
            and c.relnamespace = lake.relnamespace and c.relowner = lake.relowner
        join pg_attribute a on a.attrelid = c.oid and a.attname = 'shard_key'
        where c.relkind in ('r', 'p') and not c.relispartition and c.oid <> lake.oid
    loop
        execute format(definition, 'fence_write', 'insert or update', guarded, 'new');
        execute format(definition, 'fence_delete', 'delete', guarded, 'old');
    end loop;
end
$$;
select fence_tables();

create trigger fence_write after update or delete on account for each row
when (old.fence is not null and current_setting('lake.fence', true) is distinct from 'off')
execute function fence_refuse();
