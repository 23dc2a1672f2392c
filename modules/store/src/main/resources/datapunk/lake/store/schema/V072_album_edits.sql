-- Each photo that a correction adds to an album or removes from it, with the stored time and the ID of its item.
-- The album is empty for the favourites.
create function photo_filings(shard int)
returns table (id uuid, number bigint, photo text, stored bigint, item uuid, album text, is_included boolean)
language sql stable as $$
    select c.id, c.number, p.photo, ('x' || left(h.hex, 16))::bit(64)::bigint, substr(h.hex, 17)::uuid, c.album, c.is_included
    from (select id, number, value -> 'photos' as photos, coalesce(value ->> 'album', '') as album,
                 value ->> 'kind' in ('mark-favourite', 'add-to-album') as is_included
          from correction
          where shard_key = $1 and value ->> 'kind' in ('mark-favourite', 'unmark-favourite', 'add-to-album', 'remove-from-album')
          offset 0) c
    cross join jsonb_array_elements_text(c.photos) p(photo)
    cross join lateral (select encode(decode(translate(p.photo, '-_', '+/'), 'base64'), 'hex') as hex) h
$$;

-- The imported albums and the user's own. The title is empty if an album was deleted, or its creation or import undone.
create function photo_albums(shard int) returns table (folder text, title text, is_own boolean)
language sql stable as $$
    select folder, case when e.is_deleted or i.title is null and not e.is_own then '' else coalesce(e.name, i.title) end,
           coalesce(e.is_own, false)
    from (select distinct on (1) i.attributes ->> 'folder' as folder, i.title
          from stream s
          join item i on i.shard_key = $1 and i.stream = s.id
          where s.shard_key = $1 and s.kind = 'memory' and s.feed = 'google.photos' and i.attributes ->> 'folder' is not null
          order by 1, i.t desc, i.title desc) i
    full join (select value ->> 'album' as folder,
                      (array_agg(value ->> 'name' order by number desc) filter (where value ->> 'name' is not null))[1] as name,
                      bool_or(value ->> 'kind' = 'create-album') as is_own, bool_or(value ->> 'kind' = 'delete-album') as is_deleted
               from correction
               where shard_key = $1 and value ->> 'kind' in ('create-album', 'rename-album', 'delete-album', 'add-to-album')
               group by 1) e using (folder)
$$;
