-- The albums, the latest first: the newest photo with a file, and then the folder, title, size, first and last day,
-- and the number of names that its list in an iCloud export has in vain, because several photos have them.
-- These albums and the user's own are listed even without photos, and then have no size.
, counted as (
    select f.folder, count(*) as size,
           min(p.local_day) filter (where p.stored < 9223372036854775807) as first_day,
           max(p.local_day) filter (where p.stored < 9223372036854775807) as last_day,
           coalesce(max(p.stored) filter (where p.file_id is not null and p.stored < 9223372036854775807), max(p.stored)) as newest
    from shown p
    cross join unnest(p.folders) f(folder)
    where p.folders <> '{}' and exists (select from album) and f.folder in (select folder from album)
    group by 1
), ambiguous as (
    select list as folder, count(distinct ambiguous_name) as names
    from photo_listing
    where shard_key = $1 and ambiguous_name is not null
    group by 1
)
select %1$s, a.folder, a.title, c.size, c.first_day, c.last_day, u.names
from album a
left join counted c using (folder)
left join ambiguous u using (folder)
left join lateral (
    select * from shown p where p.stored = c.newest and c.folder = any (p.folders) order by p.file_id is null, p.id limit 1
) p on true
where c.size is not null or a.is_own or u.names is not null
order by c.last_day desc nulls last, a.title, a.folder
