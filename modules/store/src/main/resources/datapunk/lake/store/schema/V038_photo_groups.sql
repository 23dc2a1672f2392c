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

-- The generation in which the photos of a day changed last. The search index follows it instead of the media items.
create table photo_change (
    shard_key int    not null,
    day       int    not null,
    gen       bigint not null,
    primary key (shard_key, day)
);
create index photo_change_gen on photo_change (shard_key, gen, day);

insert into photo_change
select distinct p.shard_key, photo_day(p.stored), g.gen from photo p join generation g on g.shard_key = p.shard_key;

-- The stored times of a day.
create function photo_times(day int, out first bigint, out last bigint) language sql immutable as $$
    select case when $1 = -2147483648 then 9223372036854775807 else $1 * 86400000::bigint end,
           case when $1 = -2147483648 then 9223372036854775807 else $1 * 86400000::bigint + 86399999 end
$$;

-- A stored time as the time of an item.
create function photo_time(stored bigint) returns timestamptz language sql stable as $$
    select case when $1 = 9223372036854775807 then '-infinity' else mail_time($1) end
$$;
