-- Makes caches and search indexes discard what they hold of an account whose rows were replaced.
-- The parameters are the account, and the generation and epoch that this lake had for it. The clock stands in for
-- those of an account that was here earlier and has been deleted.
with replaced (shard_key, gen, epoch) as (
    values (?::int, ?::bigint, ?::int)
), copied as (
    select generation.* from generation join replaced using (shard_key)
), raised as (
    insert into generation as g (shard_key, gen, epoch)
    select shard_key, greatest(gen + 2, extract(epoch from clock_timestamp()) * 1000),
           greatest(epoch + 1, extract(epoch from clock_timestamp() - timestamptz '2025-01-01Z'))
    from replaced
    on conflict (shard_key) do update
    set gen = greatest(g.gen + 2, excluded.gen), epoch = greatest(g.epoch + 1, excluded.epoch)
    returning shard_key, gen, epoch
), mail as (
    -- These two watermarks were copied together with the tables that they describe, so they remain valid.
    update mail_state s set epoch = r.epoch from raised r, copied c where s.shard_key = r.shard_key and s.epoch = c.epoch
), media as (
    update media_state s set epoch = r.epoch from raised r, copied c where s.shard_key = r.shard_key and s.epoch = c.epoch
), embeddings as (
    update embedding_state s set removals = greatest(s.removals + 1, r.gen) from raised r where s.shard_key = r.shard_key
), forgotten as (
    delete from change where shard_key = (select shard_key from replaced)
)
insert into change (shard_key, gen, everything, days, cells) select shard_key, gen, true, '{}', '{}' from raised
