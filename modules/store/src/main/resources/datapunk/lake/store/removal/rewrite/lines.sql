-- See RewriteApi.Line. No deletion can tell what is in the parts that the lake has not stored.
select f.content, f.reading_id, f.path, r.format, r.options,
       r.complete and r.records > 0 and r.deleted = 0 and r.deleted_periods = '{}' and r.left_out = 0 and r.cut is null,
       r.complete and not r.partial and r.rejected = 0
from import_file f
join reading r on r.shard_key = f.shard_key and r.id = f.reading_id
where f.shard_key = ? and f.import_id = ?
