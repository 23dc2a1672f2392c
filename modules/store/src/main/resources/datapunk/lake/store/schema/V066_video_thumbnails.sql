-- These thumbnails are made again, because they had wrong colours or comb lines.
delete from thumbnail t
using media_file f
where f.shard_key = t.shard_key and f.item = t.item and f.type like 'video/%';
