-- Deletes the journal of one day, or all of a device, with their quarantine and what could not be folded of them.
with gone as (
    delete from journal where shard_key = ? and device = ? and day = coalesce(?::date, day) returning shard_key, id
), messages as (
    delete from rejected_message m using gone where m.shard_key = gone.shard_key and m.journal = gone.id
), held as (
    delete from tail t using gone where t.shard_key = gone.shard_key and t.journal = gone.id
)
select id from gone
