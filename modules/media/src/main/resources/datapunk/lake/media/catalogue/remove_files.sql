-- Removes up to 5,000 locations in some sources ($2). Returns their items.
delete from media_file f
using (select item, source from media_file where shard_key = $1 and source = any ($2::uuid[]) limit 5000) g
where f.shard_key = $1 and f.item = g.item and f.source = g.source
returning f.item
