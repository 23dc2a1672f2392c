-- These thumbnails are made again, because some were sideways.
delete from thumbnail t
using media_file f
where f.shard_key = t.shard_key and f.item = t.item and f.type in ('image/heic', 'image/heif', 'image/avif');

create index photo_part_item on photo_part (id);

-- The UTC day of a stored time. The smallest number is the day of undated photos.
create function photo_day(stored bigint) returns int language sql immutable as $$
    select case when $1 = 9223372036854775807 then -2147483648 else floor($1 / 86400000.0)::int end
$$;

-- Whether a payload of an item is this part of a photo. If the sidecars of different files share an ID, the part is a
-- name-based UUID (version 3) of that ID and the file's name.
create function is_photo_part(part uuid, item uuid, attributes jsonb) returns boolean language sql immutable as $$
    select $1 = $2 or (substr($1::text, 15, 1) = '3' and left(md5($2::text || ($3 ->> 'fileName')), 12)
                                                         = left(replace($1::text, '-', ''), 12))
$$;

create index hidden_item_id on hidden_item (id);
