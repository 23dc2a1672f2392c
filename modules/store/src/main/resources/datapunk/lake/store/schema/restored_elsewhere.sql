-- Moves every row that names the data folder of the backup to the one that was restored into. If that folder served the
-- same lake before, the rows that it already has take precedence.
with asked as (
    select * from (values (?::text, ?::text)) a(present, former) where present <> former
), imports as (
    update import set place = present from asked where place = former
), media as (
    update media_source set place = present from asked where place = former
), locks as (
    update original_lock l set place = present from asked
    where place = former and not exists (
        select from original_lock o where (o.shard_key, o.place, o.key) = (l.shard_key, present, l.key))
), folders as (
    update watched_folder w set place = present from asked
    where place = former and not exists (
        select from watched_folder o where (o.shard_key, o.place, o.path) = (w.shard_key, present, w.path))
)
update watched_file w set place = present from asked
where place = former and not exists (
    select from watched_file o where (o.shard_key, o.place, o.folder, o.path) = (w.shard_key, present, w.folder, w.path))
