-- Assigns copies of media, given by their place and key, to a data folder.
with stray as (
    select ?::text as present, * from unnest(?::text[], ?::text[]) as s(place, key)
), media as (
    update media_source m set place = present from stray s where (m.place, m.key) = (s.place, s.key)
), released as (
    delete from original_lock l using stray s where (l.place, l.key) = (s.place, s.key) and deleting
    returning l.shard_key, present, l.key
)
insert into original_lock (shard_key, place, key, deleting, until)
select *, true, now() from released
on conflict do nothing
