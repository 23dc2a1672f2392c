-- These thumbnails are made again, because some were sideways.
delete from thumbnail t
using media_file f
where f.shard_key = t.shard_key and f.item = t.item and f.type in ('image/heic', 'image/heif', 'image/avif');
