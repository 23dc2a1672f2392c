-- A link names one item of each photo, and any other item of that photo can be from a chat. An album shows none.
-- Hidden and deleted items are not in photo_part.
select s.*, a.title as album_name, (
    select count(distinct chosen)::int
    from unnest(s.photos) chosen
    cross join lateral (select shard_key, photo_id from photo_part where id = chosen offset 0) p
    cross join lateral (select shard_key, id from photo_part where photo_id = p.photo_id offset 0) part
    cross join lateral (select from chat_file f where f.shard_key = $1 and f.id = part.id limit 1) f
    where s.album is null and p.shard_key = $1 and part.shard_key = $1) as chat_photos, (
    select count(distinct p.photo_id)::int
    from unnest(s.photos) chosen
    cross join lateral (select shard_key, photo_id from photo_part where id = chosen offset 0) p
    where p.shard_key = $1) as shown_photos
from share_link s
left join photo_albums($1) a on a.folder = s.album and a.title <> ''
where s.shard_key = $1
order by s.created desc, s.id
