-- Revokes the credentials in rows that stay. AccountTable declares the tables whose rows are deleted.
with asked (shard_key, name) as (
    values (?::int, ?::text)
), devices as (
    update live_device set removed = true, key_hash = null, key_expires = null, settings = settings || '{"secret": ""}'
    where shard_key = (select shard_key from asked)
)
update account a set token_hash = null, name = asked.name from asked where a.shard_key = asked.shard_key
